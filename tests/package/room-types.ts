/**
 * Uses of the room's public types. This file is never run: package.long.test.ts compiles it against the packed package
 * with TypeScript 6
 * and 7. Each `@ts-expect-error` marks a mistake that the types must refuse.
 */
import {
  defineRoom,
  openRoom,
  readRoom,
  type Command,
  type CommandContext,
  type ConnectedPerson,
  type Room,
  type RoomOptions,
  type WhyNotKept,
} from '../../library/room/types.ts'

/** Unlike an assignment, this also fails for `any`. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the usual way to compare two types exactly
type Equal<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
declare function typeOf<Actual>(value: Actual): {
  is<Expected>(...proof: Equal<Actual, Expected> extends true ? [] : [never]): void
}
declare function useSyncExternalStore<T>(
  subscribe: (changed: () => void) => () => void,
  get: () => T,
  getOnServer: () => T,
): T

const names: Record<string, string> = {}
const poker = defineRoom({
  start: { endsAt: null as number | null, names, count: 0 },
  me: { name: '' },
  timers: { reveal: (state) => state.endsAt },
  onPeople(state, people, { now }) {
    for (const { id, name } of people) state.names[id] = name
    state.endsAt = now
  },
  commands: {
    ask(state, seconds: number, { now }) {
      state.endsAt = now + seconds * 1000
      return state.endsAt
    },
    reveal(state) {
      state.endsAt = null
    },
    add: (state, step: number = 1) => (state.count += step),
  },
})

export async function definitionInItsOwnFile(): Promise<void> {
  const room = await openRoom({
    ...poker,
    as: 'ben',
    onRefused(refusal) {
      typeOf(refusal.error).is<Error>()
      if (refusal.command === 'ask') typeOf(refusal.argument).is<number>()
    },
    onChangedAnswer(change) {
      if (change.command !== 'ask') return
      typeOf(change.argument).is<number>()
      if (change.after.status === 'fulfilled') typeOf(change.after.value).is<number>()
    },
  })
  typeOf(await room.do.ask(20)).is<number>()
  typeOf(await room.do.add()).is<number>()
  typeOf(room.me.name).is<string>()
  typeOf(room.now()).is<number>()
  typeOf(useSyncExternalStore(room.subscribe, room.getSnapshot, room.getSnapshot).state.count).is<number>()
  typeOf((await openRoom(poker)).state.endsAt).is<number | null>()
  // @ts-expect-error -- the argument is a number
  await room.do.ask('20')
  // @ts-expect-error -- a command takes one argument
  await room.do.ask(3, 4)
}

export const annotatedPeople = defineRoom({
  start: { names: [] as string[] },
  commands: {},
  onPeople(state, people: readonly ConnectedPerson<{ name: string }>[]) {
    state.names = people.map(({ name }) => name)
  },
})

export const timerWithoutCommand = defineRoom({
  start: { endsAt: 0 },
  commands: { reveal: (state) => state.endsAt },
  // @ts-expect-error -- there is no such command
  timers: { revael: () => null },
})

export async function commandsThatCallEachOther(): Promise<void> {
  const room = await openRoom({
    start: { count: 0 },
    commands: {
      addOne(state, _: void, context) {
        return this.add(state, 1, context)
      },
      add(state, step: number, { by }) {
        state.count += step
        return { by, count: state.count }
      },
      addTwice(state, step: number, context) {
        this.add(state, step, context)
        this.add(state, step, context)
        return state.count
      },
      wrong(state, _: void, context) {
        // @ts-expect-error -- there is no such command
        this.subtract(state, 1, context)
        // @ts-expect-error -- the state comes first
        this.add(1, state, context)
      },
    },
  })
  typeOf((await room.do.add(2)).by).is<string>()
  typeOf(await room.do.addTwice(2)).is<number>()
  await room.do.addOne()
  // @ts-expect-error -- the argument is a number
  await room.do.addTwice('2')
}

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
interface Tree {
  label?: string
  children: Tree[]
  parent: Tree | null
}
interface Everything {
  tree: Tree
  json: Json
  phase: { is: 'lobby' } | { is: 'playing'; turn: number }
  pair: readonly [number, string?]
  id: string & { readonly brand: 'id' }
  // oxlint-disable-next-line typescript/no-explicit-any -- the types must accept it
  loose: any
  opaque: unknown
  records: Record<string, unknown>
  anyObject: object
  optional?: { size: number } | undefined
}

export async function plainStates(start: Everything): Promise<void> {
  const room = await openRoom({
    start,
    commands: {
      loose: (state) => state.loose,
      opaque: (state) => state.opaque,
      json: (state) => state.json,
      refuse(): never {
        throw new Error('No')
      },
    },
  })
  typeOf(room.state.tree.children[0]?.parent?.label).is<string | undefined>()
  typeOf(room.state.pair[0]).is<number>()
  typeOf(room.state.id).is<Everything['id']>()
  JSON.stringify(room.state.json)
  await openRoom({ start: start.loose, commands: { add: (state) => state.count++ } })
  await openRoom({ start: [] as number[], commands: { add: (state, item: number) => state.push(item) } })
  await openRoom({ start: { items: [], winner: null }, commands: start.loose })
}

export async function refusedDefinitions(): Promise<void> {
  // @ts-expect-error -- a Date
  await openRoom({ start: { at: new Date() }, commands: {} })
  // @ts-expect-error -- a Set in an array
  await openRoom({ start: { teams: [{ members: new Set<string>() }] }, commands: {} })
  // @ts-expect-error -- a Map in a union
  defineRoom({ start: { scores: null as Map<string, number> | null }, commands: {} })
  // @ts-expect-error -- an async command
  await openRoom({ start: { count: 0 }, commands: { add: async (state) => ++state.count } })
  // @ts-expect-error -- a command that may return a promise
  defineRoom({ start: { count: 0 }, commands: { load: (state) => (state.count > 0 ? 1 : Promise.resolve(1)) } })
}

export async function commandsDeclaredSeparately(): Promise<void> {
  const commands = {
    add: (state: { count: number }, step: number, { now }: CommandContext) => (state.count = now + step),
  }
  const room = await openRoom({ start: { count: 0 }, commands })
  typeOf(await room.do.add(1)).is<number>()
  await Promise.all([1, 2].map(room.do.add))
}

export function genericWrapper<State extends object, Commands extends Record<string, Command<State>>>(
  options: RoomOptions<State, Commands, object>,
): Promise<Room<State, Commands, object>> {
  return openRoom({ ...options, server: '/signaling/' })
}

export function genericParts<State extends object, Commands extends Record<string, Command<State>>>(
  start: State,
  commands: Commands,
): Promise<Room<State, Commands, object>> {
  const options: RoomOptions<State, Commands, object> = { start, commands }
  void openRoom(options)
  void openRoom<State, Commands>({ start, commands })
  void openRoom(defineRoom({ start, commands }))
  return openRoom({ start, commands })
}

export async function genericValue<Value>(value: Value, history: Value[]): Promise<void> {
  const room = await openRoom({
    start: { value, history },
    commands: { set: (state, next: Value) => (state.value = next) },
  })
  typeOf(room.state.history.length).is<number>()
}

export async function callerOfGenericWrapper(): Promise<void> {
  const open = <State extends object, Commands extends Record<string, Command<State>>>(
    start: State,
    commands: Commands,
  ) => openRoom({ start, commands })
  const room = await open({ count: 0 }, { add: (state, step: number) => (state.count += step) })
  typeOf(await room.do.add(1)).is<number>()
}

export async function frozenArguments(): Promise<void> {
  const room = await openRoom({
    start: { strokes: [] as { points: [number, number][] }[] },
    commands: { draw: (state, points: [number, number][]) => state.strokes.push({ points }) },
  })
  await room.do.draw(room.state.strokes[0]!.points)
  await room.do.draw([[1, 2]])
  // @ts-expect-error -- a point has two numbers
  await room.do.draw([[1]])
}

export async function onPeopleThatCallsCommands(): Promise<void> {
  const app = defineRoom({
    start: { count: 0 },
    onPeople(state, people) {
      this.add(state, people.length)
      // @ts-expect-error -- there is no such command
      this.subtract(state, 1)
    },
    commands: { add: (state, step: number) => (state.count += step) },
  })
  typeOf(await (await openRoom(app)).do.add(1)).is<number>()
  const { onPeople } = poker
  onPeople?.(poker.start, [], { by: '', now: 0 })
}

export async function messagesAndConnectivity(): Promise<void> {
  const room = await openRoom({
    ...poker,
    onMessage(value, from) {
      typeOf(value).is<unknown>()
      typeOf(from).is<string>()
    },
  })
  const { send, online } = room.getSnapshot()
  typeOf(online).is<boolean>()
  send(room.state.names)
  send('hello', { to: room.me.id })
  // @ts-expect-error -- that person may have left
  send('hello', { to: room.people.at(1)?.id })
  // @ts-expect-error -- the recipient is an id
  send('hello', { to: room.me })
  ;[1, 2].forEach(room.send)
  const released: Pick<typeof room, 'send'> = { send: (_value: unknown) => {} }
  typeOf<Parameters<typeof released.send>>([1]).is<[value: unknown]>()
  await openRoom({ ...poker, onMessage: async ({ emoji }: { emoji: string }) => emoji })
  // @ts-expect-error -- the sender is an id
  await openRoom({ ...poker, onMessage: (_, from: { name: string }) => from.name })
}

export async function causesOfWaiting(isScreen: boolean): Promise<void> {
  type Cause = 'people' | 'anybody' | 'state' | 'unauthorized' | 'reload' | 'storage'
  // Programs have a table with one text for each cause, so a new one needs an upgrade step.
  typeOf((await openRoom(poker)).waiting!.for).is<Cause>()
  typeOf((await openRoom({ ...poker, keeper: isScreen })).waiting!.for).is<Cause>()
  const screen: Room<typeof poker.start, typeof poker.commands, { name: string }> = await openRoom({
    ...poker,
    keeper: true,
  })
  typeOf(screen.waiting!.for).is<Cause>()
  const kept = await openRoom({ ...poker, keeper: 'server' })
  typeOf(kept.getSnapshot().waiting!.for).is<Cause | 'server'>()
  typeOf((await openRoom({ ...poker, keeper: isScreen || 'server' })).waiting!.for).is<Cause | 'server'>()
  // @ts-expect-error -- there is no such keeper
  await openRoom({ ...poker, keeper: 'cloud' })
}

export async function gamesOverDays(link: string, query: URLSearchParams): Promise<void> {
  const room = await openRoom({ ...poker, keeper: 'server', person: query.get('person'), early: true })
  await openRoom({ ...poker, person: room.me.id, early: undefined })
  // @ts-expect-error -- a person is a text
  await openRoom({ ...poker, person: 42 })
  // @ts-expect-error -- `early` is true or false
  await openRoom({ ...poker, early: 'yes' })
  typeOf(room.pending).is<number>()
  typeOf(room.getSnapshot().whyNotKept).is<WhyNotKept | null>()
  // @ts-expect-error -- there is no such reason
  typeOf(room.whyNotKept === 'gone')
  // @ts-expect-error -- only the room counts
  room.pending = 0

  const state = await readRoom({ ...poker, link })
  typeOf(state).is<typeof room.state | null>()
  // @ts-expect-error -- the server may have no such room
  typeOf(state.count)
  // @ts-expect-error -- the state is frozen
  state!.count = 1
  // The options of `openRoom` can be passed as they are.
  await readRoom({ ...poker, keeper: 'server', person: 'u-42', early: true, link })
  // @ts-expect-error -- the page's address is no default
  await readRoom(poker)
}
