/** Forget: hands a list over to the other tabs, and deletes everything that this browser has stored for it (K7). */
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { forgetKey, keyOf } from '../storage/web-storage.ts'
import type { Browser } from '../tab/browser.ts'
import { forgetList } from '../tab/delete-list.ts'
import { endPush } from '../tab/lazy-push.ts'
import { leaveAfterStop, leaveClosedList, leaveList } from '../tab/leave-list.ts'
import type { OpenList } from '../tab/open-list.ts'
import type { FrontProblem } from '../view.ts'
import type { ListRecordWriter } from './list-metadata.ts'
import type { ListState } from './list-state.ts'

interface ForgetOptions {
  /** The list, if this page had it open. It is closed in any case. */
  readonly list: ListState | null
  readonly recordWriter: ListRecordWriter | null
  readonly fromServer: boolean
  /** Closes `list` as a navigation does. */
  readonly close: () => Promise<void>
}

/** Resolves to the reason if the list was not deleted. */
export async function forget(
  browser: Browser,
  room: string,
  { list, recordWriter, fromServer, close }: ForgetOptions,
): Promise<FrontProblem | null> {
  const findRecord = async (): Promise<ListRecord | undefined> =>
    (await browser.registry.lists()).find((known) => known.room === room)
  const open = list?.open ?? null
  let secret = open?.secret
  let problem: FrontProblem = 'open-elsewhere'
  let isClosing = false
  const leave = async (): Promise<boolean> => {
    // Read under the locks, because a visit may have met other members.
    const record = await findRecord()
    secret ??= record?.secret
    isClosing = true
    // The entry stays if the server's copy cannot be deleted, so it must be up to date.
    if (fromServer) await recordWriter?.write()
    void list?.push.flush()
    list?.push.close()
    const hasLeft = await leaveCluster(browser, open, record, fromServer)
    if (!hasLeft) problem = 'not-deleted'
    return hasLeft
  }
  const cleanUp = (): void => {
    // Not awaited, because the push service may take long.
    endPush(room).catch(reportError)
    forgetKey(room)
    if (secret !== undefined) forgetKey(keyOf(`#${secret}`))
  }
  const own = open && (() => open.client.status.hosted)
  try {
    return (await forgetList(browser, room, { own, leave, cleanUp })) ? null : problem
  } finally {
    if (!isClosing) await close()
  }
}

/** Resolves to false if the server's copy should have been deleted and was not. */
async function leaveCluster(
  browser: Browser,
  open: OpenList | null,
  record: ListRecord | undefined,
  fromServer: boolean,
): Promise<boolean> {
  const secret = (open ?? record)?.secret
  if (fromServer && secret !== undefined) return leaveAfterStop(browser, secret, open)
  if (record?.onlyHere === true) open?.leave()
  else if (open !== null) await leaveList(browser, open)
  else if (record !== undefined) await leaveClosedList(browser, record)
  return true
}
