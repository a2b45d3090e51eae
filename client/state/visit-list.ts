/** Runs a visit (K19) with the state of a list's own page, which stores refused texts and notifies other people. */
import { ListVisit, type VisitEnd } from '../../shared/list-client/visit.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { forgetOutdatedFrame } from '../storage/frames.ts'
import type { Browser } from '../tab/browser.ts'
import { countsOf, storeCounts } from './list-counts.ts'
import { ListState } from './list-state.ts'

interface VisitOptions {
  readonly onlyAsks: boolean
  /** Stays until the server has the successor of a replaced link (G27). */
  readonly uploads: boolean
  /** Ends the visit before the current task does, or else as soon as the list has opened. */
  readonly signal: AbortSignal
}

/** Resolves once the list has left. */
export async function visitList(
  browser: Browser,
  record: ListRecord,
  { onlyAsks, uploads, signal }: VisitOptions,
): Promise<VisitEnd> {
  const visit = new ListVisit(browser.clock)
  const ended = new AbortController()
  const aborted = new Promise((resolve) => signal.addEventListener('abort', resolve, { signal: ended.signal }))
  void aborted.then(() => visit.cancel())
  const counts = countsOf(record)
  // Stored first, because the visit may be killed.
  if (counts !== null && !onlyAsks) storeCounts(record, { version: '', ...counts })
  const list = await ListState.of({ ...browser, visit }, record.secret, () => visit.update())
  const { client, onServer } = list.open
  const isUploading = (): boolean => {
    // Otherwise only a view notices that the keeper has the list.
    if (uploads) list.observe()
    return uploads && onServer.isUploadDue
  }
  let end: VisitEnd
  try {
    end = await visit.run({ client, isKept: () => onServer.isKeptNow, isUploading, onlyAsks })
    list.replacement.update()
    // A Stop is final, whereas a server that has lost its folder may get it back.
    const isStopped = end === 'not-kept' && onServer.isStopped
    const contents = end === 'current' || isStopped ? list.observe() : null
    if (contents?.at === 'here') forgetOutdatedFrame(record.secret, contents)
    if (end === 'current') await Promise.race([list.push.whenLoaded(), aborted])
    await Promise.race([list.push.flush(), aborted])
  } finally {
    ended.abort()
    list.push.close()
    list.open.leave()
  }
  if (end !== 'replaced') await updateRecord(list, record, end === 'current')
  return end
}

/** `visitedAt` stays, because it orders the front page and says when the user last saw the list. */
async function updateRecord(list: ListState, before: ListRecord, isCurrent: boolean): Promise<void> {
  const { registry, clock } = list.browser
  const { room, visitedAt } = before
  const fields = list.record()
  // Another tab may have opened or forgotten the list.
  if (fields === null || !(await registry.lists()).some((one) => one.room === room && one.visitedAt === visitedAt)) {
    return
  }
  storeCounts(before, { ...list.counts(false), version: '' })
  await registry.putList({ ...fields, visitedAt, agreedAt: isCurrent ? clock.wall() : fields.agreedAt })
}
