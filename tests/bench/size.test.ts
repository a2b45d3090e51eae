import { expect, test } from 'vitest'
import { builtPage } from '../support/site.ts'
import { readResults } from './results.ts'
import { downloadSizes } from './size.ts'

test('the published download sizes are within 2 % of the build', async () => {
  const published = readResults().size!.figures
  for (const [name, size] of Object.entries(downloadSizes(await builtPage()))) {
    const hint = `${name} is now ${size}: run \`npm run bench -- --only size\``
    expect(Math.abs(published[name]! / size - 1), hint).toBeLessThan(0.02)
  }
})
