/** A player's page for many games that the server keeps. It loads the library and leaves the rest to the benchmark. */
import type { OpenRoom, ReadRoom } from '../../../library/room/types.ts'
import { given } from './seats.ts'

export interface Listing {
  /** From the first call of the library until the page had every state. */
  readonly ms: number
  /** The number of moves in each game. */
  readonly moves: readonly number[]
}

declare global {
  interface Window {
    games: {
      /** Opens a game, makes moves and leaves. An empty link creates the game. Resolves to its link. */
      play(link: string, moves: number): Promise<string>
      list(links: readonly string[], method: 'readRoom' | 'openRoom'): Promise<Listing>
    }
  }
}

interface State {
  moves: { by: string; move: string }[]
}

const library = (await import(/* @vite-ignore */ given.get('server')!)) as { openRoom: OpenRoom; readRoom: ReadRoom }
const start: State = { moves: [] }
const commands = { move: (state: State, move: string, { by }: { by: string }) => state.moves.push({ by, move }) }
const open = (link: string) => library.openRoom({ start, commands, keeper: 'server', link })

/** A browser connects one WebSocket at a time, so `openRoom` may give up and resolve with an old state. */
async function currentState(link: string) {
  const room = await open(link)
  await new Promise<void>((resolve) => room.subscribe(({ waiting }) => waiting === null && resolve()))
  return room.state
}

window.games = {
  async play(link, moves) {
    const room = await open(link)
    for (let k = 0; k < moves; k++) await room.do.move('e2e4')
    if (!room.kept) throw new Error('The room is not kept.')
    await room.leave()
    return room.link
  },
  async list(links, method) {
    const stateOf = async (link: string) =>
      method === 'readRoom' ? library.readRoom({ start, commands, link }) : currentState(link)
    const startedAt = performance.now()
    const states = await Promise.all(links.map(stateOf))
    return { ms: performance.now() - startedAt, moves: states.map((state) => state?.moves.length ?? 0) }
  },
}
