/**
 * Runs the tests of the core and of the code around it in one Vitest, repeatedly, each time with another mutant in the
 * loaded code.
 */
import { basename, join, relative } from 'node:path'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { BaseSequencer, createVitest } from 'vitest/node'
import type { TestCase, TestModule, TestSpecification, Vitest } from 'vitest/node'
import { ISOLATED } from '../support/pure-tests.ts'
import type { Patch } from './mutant.ts'
import { injectionPlugin } from './inject.ts'

const ROOT = join(import.meta.dirname, '../..')
/** In this order, after the folder of the mutant itself. Long tests come last. */
const FOLDERS = [
  'raft',
  'autopilot',
  'scenes',
  'replica',
  'list',
  'wire',
  'host',
  'supervisor',
  'recovery',
  'list-client',
  'state',
  'tab',
  'mesh',
  'keeper',
]
/** Left out: tests that read SPEC.md, measure time, or are only about keys. */
const LEFT_OUT = ['raft/spec.test.ts', 'list/speed.test.ts', 'wire/keys.test.ts']
/** For mutants in the server or the keeper: most of these tests have real sockets. */
const OF_SERVER = ['keeper/log-lock.test.ts', 'contract/keeper.test.ts', 'server/keeper.long.test.ts']

/** Used instead of a test's title, also for patches that do not fit. */
export const NOT_LOADED = 'cannot even be loaded'

export interface CaughtByTest {
  readonly file: string
  /** Includes the names of its groups. */
  readonly title: string
}

export interface Units {
  /**
   * The first test that fails. Null if all pass. The order is: tests of the same name, of the same folder, all others.
   */
  run(patches: readonly Patch[]): Promise<CaughtByTest | null>
  close(): Promise<void>
}

/** `started` is called with the title of each test when it begins. */
export async function unitTests(started: (title: string) => void): Promise<Units> {
  let planted: readonly Patch[] = []
  const vitest = await begin(() => planted, started)
  const all = await vitest.globTestSpecifications()
  const touch = (patches: readonly Patch[]): void => {
    for (const { file } of patches) vitest.invalidateFile(join(ROOT, file))
  }
  return {
    run: async (patches) => {
      touch(planted)
      planted = patches
      touch(planted)
      for (const batch of batches(all, patches)) {
        const { testModules } = await vitest.runTestSpecifications(batch)
        // The result also has the modules of earlier runs.
        const failed = firstFailure(
          testModules.filter(({ moduleId }) => batch.some((one) => one.moduleId === moduleId)),
        )
        if (failed !== null) return failed
      }
      return null
    },
    close: () => vitest.close(),
  }
}

/** Vitest's default would start with the slowest file of a batch. */
class AsGiven extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return Promise.resolve(files)
  }
}

async function begin(planted: () => readonly Patch[], started: (title: string) => void): Promise<Vitest> {
  const vitest = await createVitest(
    'test',
    {
      root: ROOT,
      config: false,
      watch: false,
      include: [
        ...FOLDERS.map((folder) => `tests/${folder}/**/*.test.ts`),
        ...OF_SERVER.map((path) => `tests/${path}`),
      ],
      exclude: LEFT_OUT.map((path) => `tests/${path}`),
      // The cache's key is the file on disk, so it would serve an earlier mutant's code.
      fsModuleCache: false,
      bail: 1,
      pool: 'threads',
      isolate: false,
      fileParallelism: false,
      sequence: { sequencer: AsGiven },
      testTimeout: 60_000,
      reporters: [{ onTestCaseReady: (test: TestCase) => started(test.fullName) }],
    },
    {
      // Texts of the page follow its language, which is a rune.
      plugins: [injectionPlugin(planted), svelte({ configFile: false })],
    },
  )
  await vitest.standalone()
  return vitest
}

function batches(all: readonly TestSpecification[], patches: readonly Patch[]): readonly TestSpecification[][] {
  const pathOf = ({ moduleId }: TestSpecification): string => relative(join(ROOT, 'tests'), moduleId)
  const near = patches.map(({ file }) => ({ folder: `${file.split('/')[1]}/`, name: basename(file, '.ts') }))
  const distance = (path: string): number => {
    if (near.some(({ folder, name }) => path.startsWith(folder + name))) return 0
    return near.some(({ folder }) => path.startsWith(folder)) ? 1 : 2
  }
  const rank = (path: string): number =>
    FOLDERS.findIndex((folder) => path.startsWith(`${folder}/`)) + (path.endsWith('.long.test.ts') ? FOLDERS.length : 0)
  const isInServer = patches.some(({ file }) => file.startsWith('server/'))
  const isInKeeper = patches.some(({ file }) => file.startsWith('shared/keeper/'))
  const fitting = all.filter((one) => (OF_SERVER.includes(pathOf(one)) ? isInServer || isInKeeper : !isInServer))
  const inOrder = fitting.toSorted((a, b) => rank(pathOf(a)) - rank(pathOf(b)) || (pathOf(a) < pathOf(b) ? -1 : 1))
  return [0, 1, 2]
    .map((far) => inOrder.filter((one) => distance(pathOf(one)) === far))
    .flatMap((files) => [files.filter((one) => !isIsolated(one)), ...files.filter(isIsolated).map((one) => [one])])
    .filter(({ length }) => length > 0)
}

/** The files of a batch share their modules, so a file that needs its own copies is a batch by itself. */
function isIsolated({ moduleId }: TestSpecification): boolean {
  return ISOLATED.includes(relative(ROOT, moduleId))
}

function firstFailure(modules: readonly TestModule[]): CaughtByTest | null {
  const failures = modules.flatMap((module) => {
    const file = relative(ROOT, module.moduleId)
    if (module.errors().length > 0) return [{ file, title: NOT_LOADED }]
    return [...module.children.allTests('failed')].map((test) => ({ file, title: test.fullName }))
  })
  return failures[0] ?? null
}
