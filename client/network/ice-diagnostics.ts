/**
 * Diagnoses why direct WebRTC connections fail, from the browser's ICE candidates and the replies of the STUN and TURN
 * servers. Uses a separate RTCPeerConnection, because gathering can take longer than a connection attempt may.
 */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import type { IceServer } from '../../shared/signaling.ts'

/** Why direct connections fail. `server` is the host and port from the STUN or TURN URL. */
export type IceProblem =
  /**
   * `off`: there is no WebRTC. `hidden`: the browser reports no address, perhaps because of a setting, an add-on or a
   * VPN.
   */
  | { readonly is: 'off' | 'hidden' }
  /**
   * `udp`: the STUN server does not answer. `turn-away`: the TURN server does not answer, or refuses without a reason.
   */
  | { readonly is: 'udp' | 'turn-refused' | 'turn-away'; readonly server: string }

export interface IceGatheringResult {
  /** ICE candidates in SDP format. */
  readonly candidates: readonly string[]
  readonly errors: readonly { readonly code: number; readonly url: string }[]
  /** ICE gathering is complete, so no more candidates will arrive. */
  readonly isOver: boolean
}

/**
 * Servers that are available answer within this time, even over slow connections. Browsers themselves wait for 10 to 40
 * seconds.
 */
const GATHER_TIMEOUT: Millis = 8_000
const DIAGNOSE_INTERVAL: Millis = 60_000
/** The range of STUN error codes that are refusals. Code 701 means that the server did not answer. */
const REFUSAL_CODES = { from: 400, below: 700 } as const

export class IceDiagnostics {
  readonly #clock: Clock
  readonly #onChange: () => void
  #lastProblem: IceProblem | null = null
  #diagnosedAt: Millis = -Infinity

  constructor(clock: Clock, onChange: () => void) {
    this.#clock = clock
    this.#onChange = onChange
  }

  /**
   * Returns the latest diagnosis and starts a new one at most once a minute. Call it while a peer has no direct
   * connection. `onChange` fires when the result may have changed.
   */
  diagnose(ice: readonly IceServer[]): IceProblem | null {
    const now = this.#clock.now()
    if (now - this.#diagnosedAt >= DIAGNOSE_INTERVAL) {
      this.#diagnosedAt = now
      gather(ice, this.#clock).then(
        (result) => {
          this.#lastProblem = findIceProblem(result, ice)
          this.#onChange()
        },
        () => {}, // Keep the previous diagnosis if gathering fails.
      )
    }
    return this.#lastProblem
  }
}

export function findIceProblem(
  { candidates, errors, isOver }: IceGatheringResult,
  ice: readonly IceServer[],
): IceProblem | null {
  const urls = ice.flatMap((server) => server.urls)
  const turn = urls.find(isTurn)
  const stun = urls.find((url) => !isTurn(url) && !isLocalhost(url))
  const hasCandidate = (type: string): boolean => candidates.some((candidate) => candidate.includes(` typ ${type}`))
  if (hasCandidate('relay')) return null
  const refusal = errors.find(
    ({ code, url }) => isTurn(url) && code >= REFUSAL_CODES.from && code < REFUSAL_CODES.below,
  )
  if (refusal !== undefined) return { is: 'turn-refused', server: hostOf(refusal.url) }
  if (isOver && candidates.length === 0) return { is: 'hidden' }
  // If the browser exposes a host address (not an mDNS name), a missing STUN candidate does not indicate a problem.
  const hasHostAddress = candidates.some(
    (candidate) => candidate.includes(' typ host') && !candidate.includes('.local '),
  )
  if (stun !== undefined && !hasCandidate('srflx') && !hasHostAddress) return { is: 'udp', server: hostOf(stun) }
  return turn === undefined ? null : { is: 'turn-away', server: hostOf(turn) }
}

const isTurn = (url: string): boolean => /^turns?:/.test(url)
/** A STUN server on localhost cannot reveal a public address. */
const isLocalhost = (url: string): boolean => /^stuns?:(?:localhost|127\.|\[::1\])/.test(url)
const hostOf = (url: string): string => url.replace(/^\w+:/, '').replace(/\?.*$/, '')

async function gather(ice: readonly IceServer[], clock: Clock): Promise<IceGatheringResult> {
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
      clock.wake(clock.now() + GATHER_TIMEOUT, () => resolve(false))
      connection.addEventListener(
        'icegatheringstatechange',
        () => connection.iceGatheringState === 'complete' && resolve(true),
      )
    })
    return { candidates, errors, isOver }
  } finally {
    connection.close()
  }
}
