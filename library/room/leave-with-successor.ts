/**
 * Delays `room.leave()` in a page while a newcomer is about to get its vote, because the farewell hands over only to a
 * voter (L14).
 */
import type { Host } from '../../shared/host/host.ts'
import type { Millis } from '../../shared/host/ports.ts'
import { sleep } from '../../shared/host/sleep.ts'
import { isNeeded } from '../../shared/keeper/headless-member.ts'
import { reaches } from '../../shared/replica/levels.ts'

/** Covers admission on a slow network. A newcomer may never catch up, for example if its storage is full. */
const PROMOTED_WITHIN: Millis = 5_000
const POLL_MS: Millis = 20

/**
 * Calls `leave`, and does so synchronously unless there is a successor to wait for. A screen hands over like a keeper
 * in Node.
 */
export async function leaveWithSuccessor(client: { readonly host: Host }, leave: () => void): Promise<void> {
  const { clock, screen, votes } = client.host.options
  const isScreen = votes && screen?.() === 'leaving'
  if (isScreen) client.host.announce()
  const mustWait = isScreen ? isNeeded : isPromotionPending
  const deadline = clock.now() + PROMOTED_WITHIN
  while (mustWait(client.host) && clock.now() < deadline) {
    await sleep(clock, POLL_MS)
  }
  leave()
}

/**
 * True if this tab leads, only its machine votes in the committed configuration, and a connected tab of another machine
 * could vote.
 */
function isPromotionPending({ main, routes, options: { machine, replica } }: Host): boolean {
  return (
    main?.role.name === 'leader' &&
    main.configurations[0]!.configuration.voters.every((voter) => voter.machine === machine) &&
    routes.peers.some(({ hello }) => hello.votes && hello.machine !== machine && reaches(hello.levels, replica.level))
  )
}
