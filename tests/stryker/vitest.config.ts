/** The tests for `npm run stryker`: those of the core and of the code around it. */
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { defineConfig } from 'vitest/config'
import { BaseSequencer } from 'vitest/node'
import type { TestSpecification } from 'vitest/node'
import { ISOLATED } from '../support/pure-tests.ts'

const FOLDERS = [
  'raft',
  'autopilot',
  'scenes',
  'replica',
  'supervisor',
  'recovery',
  'list-client',
  'state',
  'tab',
  'host',
  'list',
]
const SLOW = [
  'raft/random-walk',
  'autopilot/in-cluster',
  'raft/cost',
  'raft/log',
  'raft/basics',
  'replica/agreement',
  'scenes/scenes',
]

/** The first failure ends a run, so the nearest tests come first and slow ones last. */
class QuickFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      SLOW.some((name) => moduleId.endsWith(`/${name}.test.ts`))
        ? FOLDERS.length
        : FOLDERS.findIndex((folder) => moduleId.includes(`/tests/${folder}/`))
    return files.toSorted((a, b) => rank(a) - rank(b) || (a.moduleId < b.moduleId ? -1 : 1))
  }
}

export default defineConfig({
  // Texts of the page follow its language, which is a rune.
  plugins: [svelte({ configFile: false })],
  test: {
    include: FOLDERS.map((folder) => `tests/${folder}/**/*.test.ts`),
    // They read texts of the repository, mock modules, or measure time.
    exclude: ['tests/raft/spec.test.ts', ...ISOLATED, 'tests/list/speed.test.ts'],
    isolate: false,
    fileParallelism: false,
    sequence: { sequencer: QuickFirst },
    testTimeout: 60_000,
    // Only a few of the random walks, because survivors need all of them.
    env: { WALK_SEEDS: '2' },
  },
})
