/** Tests the check of patches on a file of the tests, so that a rename in the product does not affect these cases. */
import { expect, test } from 'vitest'
import { stalePatches } from './stale-patches.ts'

const file = 'tests/mutants/mutant.ts'
const BODY = 'return { name, source, patches }'
const IMPORT = "import { FILES } from './files.ts'"

const problemsOf = (find: string, replace: string): readonly string[] =>
  stalePatches([{ name: 'sample', patches: [{ file, find, replace }] }])

test.each([
  ['uses an undeclared variable', BODY, 'return what', "'what' is not defined"],
  ["uses another function's variable", BODY, 'return within', "'within' is not defined"],
  ['uses an undeclared variable that is a global in browsers', BODY, 'return event', "'event' is not defined"],
  ['uses an undeclared variable as a shorthand property', BODY, 'return { what }', "'what' is not defined"],
  ['uses an undeclared private field', BODY, 'return class { size = this.#size }', '#size'],
  ['removes an import that is still used', IMPORT, '', "'FILES' is not defined"],
  ['imports a name that is not exported', '{ FILES }', '{ FILES, PATHS }', "'PATHS' is not exported"],
  ['imports a type as a value', IMPORT, `${IMPORT}\nimport { Kill } from './kills.ts'`, "'Kill' is not exported"],
  ['imports from a missing file', './files.ts', './paths.ts', "'FILES' is not exported"],
  [
    'imports a name that a package lacks',
    IMPORT,
    `${IMPORT}\nimport { glue } from 'node:path'`,
    "'glue' is not exported",
  ],
  ['matches nothing', 'return nothing', '', '0 times'],
  ['changes nothing', BODY, BODY, 'stays as it is'],
  ['breaks the syntax', BODY, 'return )', 'Unexpected token'],
])('a patch is stale if it %s', (_, find, replace, problem) => {
  expect(problemsOf(find, replace)).toEqual([expect.stringContaining(problem)])
})

test.each([
  ["uses a parameter and the language's globals", BODY, 'return Math.min(patches.length, Infinity)'],
  ['imports an exported name', IMPORT, `${IMPORT}\nimport { MUTANTS } from './list.ts'`],
])('a patch fits if it %s', (_, find, replace) => {
  expect(problemsOf(find, replace)).toEqual([])
})
