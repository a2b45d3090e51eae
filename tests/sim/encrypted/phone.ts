/** A new phone with an encrypted list, for offline stretches. */
import type { Phone } from '../harness/offline-stretches.ts'
import { phoneAmong, switchOf } from '../harness/phones.ts'
import { FAST, type EncryptedDeployment } from './deployment.ts'

/** `hasVisits`: its front page visits the list, as it does if the list is kept (K19). */
export function encryptedPhone(deployment: EncryptedDeployment, hasVisits: boolean): Phone {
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
    end(page, how) {
      const tab = deployment.loaded.find((one) => one.page === page)
      if (tab === undefined) page[how]()
      else tab[how === 'leave' ? 'close' : how]()
    },
  }
}
