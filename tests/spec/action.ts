/** Guarded actions, as in TLA+. Each guard has a description, so that a deviation can name the one that failed. */
import type { Cluster, Id, Server } from './state.ts'

/** The server that acts, in its cluster. */
export interface ActionContext {
  readonly cluster: Cluster
  readonly server: Server
}

export interface Action<P> {
  readonly name: string
  readonly guards: Readonly<Record<string, (context: ActionContext, given: P) => boolean>>
  /** The changes at the acting server. Other changes in the cluster are made directly. */
  readonly effect: (context: ActionContext, given: P) => Partial<Server>
}

/** All actions with their guards, in the order of definition. */
export const ACTIONS: Action<never>[] = []

export function action<P>(
  name: string,
  guards: Action<P>['guards'],
  effect: Action<P>['effect'] = () => ({}),
): Action<P> {
  const made = { name, guards, effect }
  ACTIONS.push(made)
  return made
}

export class GuardFailed extends Error {
  readonly node: Id
  readonly action: string
  readonly guard: string
  readonly given: unknown
  /** The server when the guard was checked. */
  readonly server: Server

  constructor(server: Server, action: string, guard: string, given: unknown) {
    super(`${server.id} ${action}: ${guard}`)
    this.node = server.id
    this.action = action
    this.guard = guard
    this.given = given
    this.server = server
  }
}

/** Takes actions on behalf of one server, and counts them. */
export class Actor {
  readonly cluster: Cluster
  readonly id: Id
  readonly #done: Map<string, number>

  constructor(cluster: Cluster, id: Id, done: Map<string, number>) {
    this.cluster = cluster
    this.id = id
    this.#done = done
  }

  get server(): Server {
    return this.cluster.servers.get(this.id)!
  }

  /** Throws GuardFailed if the action is not enabled. */
  take<P>({ name, guards, effect }: Action<P>, given: P): void {
    const context = { cluster: this.cluster, server: this.server }
    for (const guard of Object.keys(guards)) {
      if (!guards[guard]!(context, given)) throw new GuardFailed(this.server, name, guard, given)
    }
    this.cluster.servers.set(this.id, { ...this.server, ...effect(context, given) })
    this.#done.set(name, (this.#done.get(name) ?? 0) + 1)
  }

  /** Takes the action if it is enabled, and returns whether it was. */
  try<P>(wanted: Action<P>, given: P): boolean {
    const isEnabled = this.may(wanted, given)
    if (isEnabled) this.take(wanted, given)
    return isEnabled
  }

  /** True if the action is enabled. */
  may<P>({ guards }: Action<P>, given: P): boolean {
    const context = { cluster: this.cluster, server: this.server }
    return Object.values(guards).every((holds) => holds(context, given))
  }
}
