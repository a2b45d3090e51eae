/**
 * The script that the plug-in adds to pages in development. It reports hot updates to `openRoom`, and logs commands and
 * leaders.
 */
import type { DevtoolsGlobal, ArgumentDecoder } from '../room/devtools-hook.ts'
import type { RoomClientApi } from '../room/view.ts'

interface HotContext {
  on(event: 'vite:beforeUpdate' | 'vite:afterUpdate', listener: () => void): void
}

/** Runs in the browser from its source text, so it must use no import and nothing else of this module. */
// oxlint-disable-next-line max-lines-per-function -- its helpers must be inside it
export function installDevtools(hot: HotContext | undefined, isLogging: boolean): void {
  /** Effects run, and other tabs finish the same update, a little after Vite has applied it here. */
  const SETTLE_MS = 2_000
  const CHANGES_SHOWN = 5
  let updatingUntil = 0
  hot?.on('vite:beforeUpdate', () => (updatingUntil = Infinity))
  hot?.on('vite:afterUpdate', () => (updatingUntil = performance.now() + SETTLE_MS))

  // The frames of the players page share one console, so only the first to see an event logs it.
  const owner: Window & { flotillaLogged?: Set<string>; flotillaPlayers?: Map<string, string | undefined> } =
    frameElement === null ? window : parent
  const logged = (owner.flotillaLogged ??= new Set())
  /** The names of the frames by person id, for people whose presence has no name. */
  const players = (owner.flotillaPlayers ??= new Map())
  const logOnce = (key: string, text: string, ...details: unknown[]): void => {
    // oxlint-disable-next-line no-console -- this is the log
    if (!logged.has(key)) console.log('%s', `[flotilla] ${text}`, ...details)
    logged.add(key)
  }

  const short = (value: unknown): string => (JSON.stringify(value) ?? 'nothing').replace(/^(.{60}).+/su, '$1…')
  const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
  function changesOf(before: unknown, after: unknown, path: string): string[] {
    if (before === after) return []
    if (!isObject(before) || !isObject(after)) return [`${path}: ${short(before)} → ${short(after)}`]
    const [old, now] = [new Map(Object.entries(before)), new Map(Object.entries(after))]
    return [...new Set([...old.keys(), ...now.keys()])].flatMap((key) =>
      changesOf(old.get(key), now.get(key), `${path}.${key}`),
    )
  }

  function nameOf({ host }: RoomClientApi, me: string, id: string): string {
    const presence =
      id === me
        ? host.options.presence?.()
        : host.routes.peers.find(({ hello }) => hello.person.id === id || hello.personId === id)?.hello.shows
    try {
      const { name } = JSON.parse(presence ?? '{}') as { readonly name?: unknown }
      if (typeof name === 'string' && name !== '') return name
    } catch {
      // A peer's presence may be any text.
    }
    return players.get(id) ?? (id.slice(0, 6) || 'the room')
  }

  function leaderOf(client: RoomClientApi, me: string): string | null {
    const { main, routes } = client.host
    if (main === null) return null
    const id =
      main.role.name === 'leader' ? me : main.role.name === 'follower' && routes.personOf(main.role.leader ?? '')?.id
    return typeof id === 'string' ? nameOf(client, me, id) : null
  }

  const observed = new WeakSet<object>()
  function logCommands(client: RoomClientApi, me: string, unpack: ArgumentDecoder): void {
    const { replica } = client
    if (observed.has(replica)) return
    observed.add(replica)
    const apply = replica.apply.bind(replica)
    // `agreed` runs the app's `upgrade` on an outdated state, and that may throw.
    const stateNow = (): unknown => (replica.isOutdated ? undefined : replica.agreed)
    replica.apply = (entry, batch) => {
      const [before, applied, after] = [stateNow(), apply(entry, batch), stateNow()]
      const call = applied === null || applied.isRepeated ? undefined : replica.history.newest
      if (applied === null || call?.session !== applied.session || call.seq !== applied.seq) return applied
      if (call.name === '' && before === after) return applied
      const [isRefused, result] = applied.result
      const changes = changesOf(before, after, 'state')
      const more = changes.length > CHANGES_SHOWN ? ` and ${changes.length - CHANGES_SHOWN} more` : ''
      const outcome =
        isRefused === 1 ? `threw ${short(result)}` : changes.slice(0, CHANGES_SHOWN).join(', ') + more || 'no change'
      const unpacked = unpack(call.argument, call.argument.length)
      const argument = unpacked.ok ? unpacked.value : null
      const what =
        call.name === ''
          ? 'the room'
          : `${nameOf(client, me, call.by)}: ${call.name}(${argument === null ? '' : short(argument)})`
      logOnce(call.id, `${what} | ${outcome} | leader: ${leaderOf(client, me) ?? 'unknown'}`, {
        argument,
        result,
        before,
        after,
      })
      return applied
    }
  }

  ;(globalThis as DevtoolsGlobal).flotillaDevtools = {
    get isUpdating() {
      return performance.now() < updatingUntil
    },
    opened(start, state) {
      const missing = Array.isArray(start) ? [] : Object.keys(start).filter((key) => !Object.hasOwn(state, key))
      if (!isLogging || missing.length === 0) return
      const hint =
        `This room's state lacks ${missing.join(', ')}. \`start\` applies only to new rooms: choose New room on the players page, ` +
        'open the page without its secret, or raise `version` and add what is missing in `upgrade`.'
      logOnce(hint, hint)
    },
    changed(client, me, unpack) {
      if (!isLogging) return
      players.set(me, frameElement?.getAttribute('data-flotilla-as') ?? undefined)
      logCommands(client, me, unpack)
      const leader = leaderOf(client, me)
      if (leader !== null) logOnce(`${client.host.cluster} ${client.host.main?.currentTerm}`, `${leader} leads`)
    },
  }
}
