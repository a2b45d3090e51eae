/**
 * The option `keeper`. With `true`, a page is its room's screen while a room object that was opened with it has not
 * left (O22). For `'server'` see `ServerKeeper`.
 */
import type { ScreenState } from '../../shared/host/options.ts'
import { plain } from '../../shared/room/draft.ts'
import type { ReportMerge } from '../../shared/room/recovery-strategy.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { maskSecrets } from '../../shared/wire/mask-secrets.ts'
import { personIn, type UntypedRoomOptions } from './options.ts'
import { wasReplaced } from './replaced-copy.ts'

interface KeeperEnvironment {
  readonly isPage?: boolean
  readonly server: string
  readonly ports: Pick<SupervisorPorts, 'locks'>
}

export class KeeperOption {
  readonly #environment: KeeperEnvironment
  readonly #announce: () => void
  readonly #keeping = new WeakSet<object>()
  #state: ScreenState | undefined
  #wantsServer: boolean
  #startToCreate: unknown
  #hasFolder = false
  readonly #warned = new Set<string>()

  /** Takes the first call's options, so that the first HELLO is already a screen's. */
  constructor(environment: KeeperEnvironment, options: UntypedRoomOptions, announce: () => void) {
    this.#environment = environment
    this.#announce = announce
    this.#state = this.#isRequested(options) ? 'keeping' : undefined
    this.#wantsServer = asksServer(environment, options)
  }

  /** True once a call of `openRoom` has asked the server to keep the room. */
  readonly wantsServer = (): boolean => this.#wantsServer

  /** The state of the room that is to be created if it is missing. Undefined unless a call has had `create`. */
  readonly startToCreate = (): unknown => this.#startToCreate

  /** Says once for each reason why the server does not keep the room. */
  readonly warnOfServer = (reason: string): void =>
    this.#warnOnce(`${maskSecrets(this.#environment.server)} does not keep this room, because ${reason}.`)

  readonly checkMerge: ReportMerge = (copy, now) => {
    if (!wasReplaced(copy, now, this.#startToCreate)) return
    this.#warnOnce(
      "this room seems to have been created twice. One copy gave way, and its commands ran again on the other's state, perhaps with other results. With `create`, `start` must be the same in every page, and the room must be kept from its beginning.",
    )
  }

  /** For `HostOptions.screen`. */
  readonly state = (): ScreenState | undefined => this.#state

  /** Records the option of a new handle, and warns if it has no effect. */
  add(handle: object, options: UntypedRoomOptions): void {
    if (this.#isRequested(options)) this.#keeping.add(handle)
    const reason = whyIgnored(this.#environment, options)
    if (reason !== null) warn(`this member is not the room's \`keeper\`, because ${reason}.`)
    this.#wantsServer ||= asksServer(this.#environment, options)
    if (options.create === true && this.#wantsServer) this.#startToCreate = plain(options.start, 'start')
    const { isPage, ports } = this.#environment
    if (options.keeper === 'server' && isPage === true && ports.locks === null && personIn(options) === undefined) {
      this.#warnOnce(
        'this page cannot store anything, so its user is a new person after every reload. Give openRoom a `person`, or use https or localhost and allow site data.',
      )
    }
    if (options.folder === undefined) return
    this.#hasFolder = this.#environment.isPage !== true
    if (!this.#hasFolder) {
      warn("a page ignores `folder`, which is for Node. With `keeper: 'server'` the server keeps the room.")
    } else if (options.keeper === 'server') this.handleKeptByServer()
  }

  /** A server and a folder cannot both keep a room, because the server's keeper votes alone (K45). */
  handleKeptByServer(): void {
    if (this.#hasFolder) this.#warnOnce("a `folder` has no vote in a room with `keeper: 'server'`. Use one of the two.")
  }

  /** Call with the open handles whenever they change. */
  update(handles: ReadonlySet<object>): void {
    if (handles.size === 0) return this.beginLeaving()
    const before = this.#state
    this.#state = [...handles].some((handle) => this.#keeping.has(handle)) ? 'keeping' : undefined
    if (this.#state !== before) this.#announce()
  }

  /** `leaveWithSuccessor` announces this. */
  beginLeaving(): void {
    this.#state &&= 'leaving'
  }

  #warnOnce(text: string): void {
    if (!this.#warned.has(text)) warn(text)
    this.#warned.add(text)
  }

  #isRequested({ keeper }: UntypedRoomOptions): boolean {
    return this.#environment.isPage === true && keeper === true
  }
}

const asksServer = ({ isPage }: KeeperEnvironment, { keeper, folder }: UntypedRoomOptions): boolean =>
  keeper === 'server' && (isPage === true || folder === undefined)

// oxlint-disable-next-line no-console -- only the app's developer can act on this
const warn = (text: string): void => console.warn(`Flotilla: ${text}`)

function whyIgnored({ isPage, ports }: KeeperEnvironment, { keeper, folder }: UntypedRoomOptions): string | null {
  if (!keeper || keeper === 'server') return null
  if (isPage !== true) return folder === undefined ? 'in Node that needs a `folder`' : null
  return ports.locks === null ? 'the page cannot store anything. Use https or localhost, and allow site data' : null
}
