/** fast-check with a fixed seed, so that property tests are deterministic. `SEED=7 npm test` tries other values. */
import * as fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env['SEED'] ?? 42) })

export * as default from 'fast-check'
