/** The mutants that the mesh simulation must kill. */
import { inFile } from '../mutants/mutant.ts'

export const NO_RELAY = inFile('relayRouter')(
  "if (this.#localTabs.has(tab) && this.#usesLocalChannel) return 'near'",
  'if (tab.length > 0) return null',
  'pathTo',
)

export const NO_BULK_QUEUE_TIME = inFile('flowControl')(
  '? BULK_QUEUE_TIME : 0',
  '? 0 * BULK_QUEUE_TIME : 0',
  'mayStillArrive',
)
