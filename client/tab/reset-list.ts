/** *Get a fresh copy*: closes the list in this tab and retires its stored nodes. The caller reloads the page. */
import { retireNodes } from '../../shared/recovery/retire-nodes.ts'
import type { Browser } from './browser.ts'
import type { OpenList } from './open-list.ts'

export function retireStored(browser: Browser, open: OpenList): Promise<void> {
  const { cluster } = open.client.host
  open.leave()
  return retireNodes(browser, open.room, cluster)
}
