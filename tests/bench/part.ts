/**
 * Measures one part and prints the result on the last line. `measure.ts` runs this in a process of its own, in the
 * folder of the commit that is measured. Only the code of that part is loaded, because an older commit may lack what
 * another part imports.
 */
import { join } from 'node:path'
import type { Figures } from './figures.ts'
import type { Outcome } from './measure.ts'
import { readOptions } from './options.ts'
import type { Options, Part } from './options.ts'

const dist = join(import.meta.dirname, '../../dist')

const MEASURES: Readonly<Record<Part, (options: Options) => Promise<Figures>>> = {
  size: async () => (await import('./size.ts')).downloadSizes(dist),
  sim: async () => (await import('./sim.ts')).simulatorSpeed(),
  core: async () => (await import('./core-speed.ts')).coreSpeed(),
  async tabs({ closings }) {
    const { oneMachine } = await import('./one-machine.ts')
    return served((base) => oneMachine(base, closings))
  },
  async y() {
    const { compareWithYjs: besideY } = await import('./compare-yjs.ts')
    const { inOneBrowser } = await import('./tabs.ts')
    return served((base) => inOneBrowser((context) => besideY([context, context, context], base)))
  },
  async throughput() {
    const { compareThroughput } = await import('./compare-yjs.ts')
    const { inOneBrowser } = await import('./tabs.ts')
    return served((base) => inOneBrowser((_, machine) => compareThroughput([machine, machine, machine], base)))
  },
  cluster: async (options) => (await import('./cluster.ts')).cluster(options),
  latency: async (options) => (await import('./latency.ts')).latency(options),
  transfer: async (options) => (await import('./encrypted-transfer.ts')).encryptedTransfer(options),
  'stored-list': async (options) => (await import('./stored-list.ts')).storedList(options),
  'kept-room': async (options) => (await import('./kept-room.ts')).keptRoom(options),
  'game-list': async (options) => (await import('./game-list.ts')).gameList(options),
  'front-page': async (options) => (await import('./front-page.ts')).frontPage(options),
  'long-list': async () => served((await import('./long-list.ts')).longList),
  room: async () => served((await import('./room.ts')).room),
  async crashes({ closings }) {
    const { crashes } = await import('./crashes.ts')
    return served((base) => crashes(base, closings))
  },
  async join({ entries }) {
    const { joinOneMachine } = await import('./join.ts')
    return served((base) => joinOneMachine(base, entries))
  },
  oversized: async ({ entries }) => (await import('./join.ts')).joinOversized(entries),
  async machines(options) {
    const { threeMachines } = await import('./three-machines.ts')
    return served((base) => threeMachines(base, options))
  },
  async class({ allVisible }) {
    const { classes } = await import('./large-room.ts')
    // In this process, signals would wait behind Playwright's events from forty pages.
    const site = await (await import('../support/site.ts')).serveSiteProcess({ STUN_PORT: 'off' })
    return classes(site.url, allVisible ? 'all' : 'front').finally(() => site.close())
  },
  backlog: async () => (await import('./backlog.ts')).backlog(),
  'large-command': async () => (await import('./large-command.ts')).largeCommand(),
  group: async () => (await import('./group.ts')).groups(),
  rest: async () => served((await import('./idle.ts')).rest),
  signaling: async () => (await import('./signaling.ts')).signaling(),
  keeper: async () => (await import('./keeper.ts')).keeper(),
  service: async ({ serviceLogs }) => (await import('./service.ts')).service(serviceLogs),
  play: async (options) => (await import('./play.ts')).play(options),
  wake: async ({ closings }) => (await import('./idle.ts')).firstEdits(closings, dist),
}

/** Calls `work` with the address of a server for the built page. */
async function served(work: (base: string) => Promise<Figures>): Promise<Figures> {
  const { startServer } = await import('../../server/server.ts')
  const server = await startServer({ port: 0, dist })
  try {
    return await work(`http://localhost:${server.port}/`)
  } finally {
    await server.close()
  }
}

async function outcomeOf(options: Options): Promise<Outcome> {
  try {
    return { figures: await MEASURES[options.parts[0]!](options) }
  } catch (error) {
    console.error(error)
    return { failed: (error instanceof Error ? error.message : String(error)).split('\n')[0]! }
  }
}

console.log(JSON.stringify(await outcomeOf(readOptions(process.argv.slice(2)))))
// A part that failed may have left a browser or a server open.
process.exit()
