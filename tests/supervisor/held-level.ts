import { onTestFinished, vi } from 'vitest'
import { ListReplica } from '../../shared/list-client/list-replica.ts'

/**
 * Lets a member of a low level hold lists at that level, as a leader of 1.2.0 holds most lists at level 4. Returns a
 * function that ends this before the test does.
 */
export function allowHeldLevel(): () => void {
  const spy = vi.spyOn(ListReplica.prototype, 'oldestLevel', 'get').mockReturnValue(1)
  const end = (): void => spy.mockRestore()
  onTestFinished(end)
  return end
}
