/** The page's texts about why no direct connection comes up. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { IceProblem } from '../../view.ts'

const OBSTACLES = textsOf('obstacles')

export function obstacleWords(obstacle: IceProblem): string {
  switch (obstacle.is) {
    case 'off':
    case 'hidden':
      return OBSTACLES[obstacle.is]
    case 'udp':
      return OBSTACLES.udp(obstacle.server)
    case 'turn-refused':
      return OBSTACLES.turnRefused(obstacle.server)
    case 'turn-away':
      return OBSTACLES.turnAway(obstacle.server)
  }
}
