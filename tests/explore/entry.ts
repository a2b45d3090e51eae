/** The entry point that is bundled with mutants: the model checker, its models and the Raft core. */
import { explore } from './search.ts'
import type { Options, Report } from './search.ts'
import { MODELS } from './configurations.ts'

/** Checks the model with this name. */
export function exploreModel(name: string, options: Options = {}): Report {
  const model = MODELS.find((one) => one.name === name)
  if (model === undefined) throw new Error(`no model is named "${name}"`)
  return explore(model, options)
}
