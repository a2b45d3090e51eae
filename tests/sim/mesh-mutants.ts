/** The mutants that the mesh simulation must kill. */
import { inFile } from '../mutants/mutant.ts'

export const NO_RELAY = inFile('relayRouter')(
  "if (this.#localTabs.has(tab) && this.#usesLocalChannel(tab)) return 'near'",
  'if (tab.length > 0) return null',
  'pathTo',
)
