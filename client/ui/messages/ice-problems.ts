/** UI texts that explain why a direct WebRTC connection failed. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { IceProblem } from '../../view.ts'

const ICE_PROBLEMS = textsOf('iceProblems')

export function iceProblemText(problem: IceProblem): string {
  switch (problem.is) {
    case 'off':
    case 'hidden':
      return ICE_PROBLEMS[problem.is]
    case 'udp':
      return ICE_PROBLEMS.udp(problem.server)
    case 'turn-refused':
      return ICE_PROBLEMS.turnRefused(problem.server)
    case 'turn-away':
      return ICE_PROBLEMS.turnAway(problem.server)
  }
}
