/** A new phone with an encrypted list, for offline stretches and throttled lines. */
import { phoneAmong, switchOf } from '../harness/phones.ts'
import type { ThrottledPhone } from '../harness/throttled-backlog.ts'
import { FAST, type EncryptedDeployment } from './deployment.ts'

/** `hasVisits`: its front page visits the list, as it does if the list is kept (K19). */
export function encryptedPhone(deployment: EncryptedDeployment, hasVisits: boolean): ThrottledPhone {
  const phone = phoneAmong(deployment)
  const { index } = phone.machine
  const setLinked = switchOf(deployment.directLinks, phone.machine)
  const visit = (): void => {
    deployment.visitor = index
    phone.open()
  }
  return {
    ...phone,
    ...(hasVisits && { visit }),
    setOnline(isOnline) {
      Object.assign(deployment.routeOf(index), isOnline ? { up: FAST, down: FAST } : { up: 0, down: 0 })
      setLinked(isOnline)
    },
    throttle(kbit) {
      Object.assign(deployment.routeOf(index), { up: kbit / 8, down: kbit / 8 })
      deployment.directLinks.lines.throttle(index, kbit)
    },
    end(page, how) {
      const tab = deployment.loaded.find((one) => one.page === page)
      if (tab === undefined) page[how]()
      else tab[how === 'leave' ? 'close' : how]()
    },
  }
}
