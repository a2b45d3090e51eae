/** Lets the safety checker follow a room's nodes while their page opens or closes. */
import type { roomRecoveryStrategy } from '../../../shared/room/recovery-strategy.ts'
import type { SimPage } from '../../../shared/sim/page.ts'

type Strategy = ReturnType<typeof roomRecoveryStrategy>

export function observedBy(page: SimPage, strategy: Strategy): Strategy {
  return { ...strategy, content: (unreported) => ({ ...strategy.content(unreported), transition: page.observe }) }
}
