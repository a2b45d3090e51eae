/**
 * Finds out why no direct link comes up, as far as the browser tells: which addresses it has, and what the STUN and TURN servers answer.
 * It uses a connection of its own, because this takes longer than an attempt to link may take.
 */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import type { IceServer } from '../../shared/signaling.ts'

/** `server` is the name and port in its URL. */
export type IceProblem =
  /** `off`: there is no WebRTC. `hidden`: the browser reports no address, perhaps because of a setting, an add-on or a VPN. */
  | { readonly is: 'off' | 'hidden' }
  /** `udp`: the STUN server does not answer. `turn-away`: the TURN server does not answer, or refuses without a reason. */
  | { readonly is: 'udp' | 'turn-refused' | 'turn-away'; readonly server: string }

export interface Gathered {
  /** In the format of SDP. */
  readonly candidates: readonly string[]
  readonly errors: readonly { readonly code: number; readonly url: string }[]
  /** Gathering has ended, so no more answers will come. */
  readonly isOver: boolean
}

/** Servers that are available answer within this time, even over slow connections. Browsers themselves wait for 10 to 40 seconds. */
const ANSWER_WITHIN: Millis = 8_000
const LOOK_EVERY: Millis = 60_000
/** STUN errors begin here. 701 means that there was no answer. */
const REFUSED = { from: 400, below: 700 } as const

export class Obstacles {
  readonly #clock: Clock
  readonly #found: () => void
  #last: IceProblem | null = null
  #lookedAt: Millis = -Infinity

  constructor(clock: Clock, found: () => void) {
    this.#clock = clock
    this.#found = found
  }

  /** Call this while a tab has no direct link. `found` is called when the result may have changed. */
  look(ice: readonly IceServer[]): IceProblem | null {
    const now = this.#clock.now()
    if (now - this.#lookedAt >= LOOK_EVERY) {
      this.#lookedAt = now
      gather(ice, this.#clock).then(
        (gathered) => {
          this.#last = obstacleIn(gathered, ice)
          this.#found()
        },
        () => {}, // In that case nothing is known.
      )
    }
    return this.#last
  }
}

export function obstacleIn({ candidates, errors, isOver }: Gathered, ice: readonly IceServer[]): IceProblem | null {
  const urls = ice.flatMap((server) => server.urls)
  const turn = urls.find(isTurn)
  const stun = urls.find((url) => !isTurn(url) && !isThisComputer(url))
  const has = (type: string): boolean => candidates.some((candidate) => candidate.includes(` typ ${type}`))
  if (has('relay')) return null
  const refusal = errors.find(({ code, url }) => isTurn(url) && code >= REFUSED.from && code < REFUSED.below)
  if (refusal !== undefined) return { is: 'turn-refused', server: serverIn(refusal.url) }
  if (isOver && candidates.length === 0) return { is: 'hidden' }
  // If the browser reports an address directly, the STUN server has nothing to add.
  const isPlain = candidates.some((candidate) => candidate.includes(' typ host') && !candidate.includes('.local '))
  if (stun !== undefined && !has('srflx') && !isPlain) return { is: 'udp', server: serverIn(stun) }
  return turn === undefined ? null : { is: 'turn-away', server: serverIn(turn) }
}

const isTurn = (url: string): boolean => /^turns?:/.test(url)
/** Requests to this computer do not reveal an outside address. */
const isThisComputer = (url: string): boolean => /^stuns?:(?:localhost|127\.|\[::1\])/.test(url)
const serverIn = (url: string): string => url.replace(/^\w+:/, '').replace(/\?.*$/, '')

async function gather(ice: readonly IceServer[], clock: Clock): Promise<Gathered> {
  const candidates: string[] = []
  const errors: { readonly code: number; readonly url: string }[] = []
  const connection = new RTCPeerConnection({ iceServers: ice.map((server) => ({ ...server, urls: [...server.urls] })) })
  try {
    connection.addEventListener('icecandidate', ({ candidate }) => {
      if (candidate !== null && candidate.candidate !== '') candidates.push(candidate.candidate)
    })
    connection.addEventListener('icecandidateerror', ({ errorCode, url }) => errors.push({ code: errorCode, url }))
    connection.createDataChannel('look')
    await connection.setLocalDescription()
    const isOver = await new Promise<boolean>((resolve) => {
      clock.wake(clock.now() + ANSWER_WITHIN, () => resolve(false))
      connection.addEventListener('icegatheringstatechange', () => connection.iceGatheringState === 'complete' && resolve(true))
    })
    return { candidates, errors, isOver }
  } finally {
    connection.close()
  }
}
