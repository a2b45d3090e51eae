/** *Duplicate list*: creates a new list from the open one, as an import would (K14). */
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { createList } from '../tab/create-list.ts'
import type { DuplicateNamer } from '../view.ts'
import type { Edits } from './edits.ts'
import { creationProblem } from './front-page.ts'

/**
 * Returns the copy's secret, or null after a toast has said why there is none. The copy includes pending edits, but no
 * refused ones, which may exceed a limit.
 */
export async function duplicateList(
  browser: SupervisorPorts,
  edits: Edits,
  nameOf: DuplicateNamer,
): Promise<string | null> {
  const { items } = edits.view().overlay
  const create = async () => {
    const taken = (await browser.registry.lists()).map(({ name }) => name)
    return createList(browser, nameOf(taken), false, items)
  }
  const created = await create().catch((error: unknown) => {
    if (error instanceof NotStored) return { ok: false, error: error.reason } as const
    throw error
  })
  if (created.ok) return created.value
  edits.toast({ is: 'not-duplicated', problem: creationProblem(created)! }) // It failed.
  return null
}
