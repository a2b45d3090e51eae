/** Seats with trystero, which only sends messages. The page keeps the state in memory and sends it to each new peer. */
import { joinRoom, selfId } from 'trystero'
import { given, noteIn } from './seats.ts'

const name = given.get('room')!
// All defaults except the servers, which would be outside this machine.
const outside = { relayConfig: { urls: [given.get('server')!] }, rtcConfig: { iceServers: [] } }
const room = joinRoom({ appId: 'seats', ...outside }, name)
const change = room.makeAction<Record<string, string>>('take')
const taken: Record<string, string> = {}
const seen = new Map<number, number>()
const note = noteIn(seen)
const add = (more: Record<string, string>): void => {
  for (const [seat, by] of Object.entries(more)) {
    taken[seat] ??= by
    note(seat)
  }
}
change.onMessage = add
room.onPeerJoin = (peer) => void change.send(taken, { target: peer })
window.seats = {
  link: name,
  seen,
  take(seat) {
    const more = { [seat]: selfId }
    add(more)
    void change.send(more)
  },
}
