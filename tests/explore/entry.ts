/** The entry point that is bundled with planted mistakes: the explorer, its worlds and the core. */
import { explore } from './search.ts'
import type { Options, Report } from './search.ts'
import { MODELS } from './configurations.ts'

/** Explores the world of this name. */
export function exploreModel(name: string, options: Options = {}): Report {
  const model = MODELS.find((one) => one.name === name)
  if (model === undefined) throw new Error(`no world is called "${name}"`)
  return explore(model, options)
}
