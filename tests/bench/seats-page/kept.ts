/** Seats in a room that the server keeps, with `onPeople` as a game would have it. */
import type { OpenRoom } from '../../../library/room/types.ts'
import { given, noteIn } from './seats.ts'

const { openRoom } = (await import(/* @vite-ignore */ given.get('server')!)) as { openRoom: OpenRoom }
const start: { taken: Record<string, string>; here: string[] } = { taken: {}, here: [] }
const early = given.has('early')
const room = await openRoom({
  start,
  keeper: 'server',
  early,
  link: given.get('room')!,
  commands: {
    take(state, [seat, text]: readonly [number, string | null], { by }) {
      state.taken[seat] ??= text ?? by
    },
  },
  onPeople(state, people) {
    state.here = people.map(({ id }) => id)
  },
})
// Otherwise the benchmark would time an ordinary room, or an opening that gave up.
if (!early && (!room.kept || !room.state.here.includes(room.me.id))) {
  throw new Error('The room is not kept, or lacks this player.')
}
const seen = new Map<number, number>()
const note = noteIn(seen)
room.subscribe(({ state }) => Object.keys(state.taken).forEach(note))
window.seats = { link: room.link, seen, take: (seat, text) => void room.do.take([seat, text ?? null]) }
