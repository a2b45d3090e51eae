/** The limits of the order checker's exception for commands that await consent. */
import { expect, test } from 'vitest'
import { OrderChecker } from '../../shared/sim/order-checker.ts'
import { SimPage } from '../../shared/sim/page.ts'
import { LinkBrowsers } from './replacement/browsers.ts'

/** One page makes the commands a, b, c and d, of which a and b await consent. Returns the violation, if any. */
function applyInOrder(...ids: readonly string[]): string | undefined {
  const browsers = new LinkBrowsers(1)
  const machine = browsers.newMachine()
  const page = new SimPage(browsers, machine, machine.newTab(null))
  const checker = new OrderChecker(browsers.simulation)
  checker.opened(page)
  for (const id of ['a', 'b', 'c', 'd']) checker.made(page, id)
  checker.awaitConsent(['a', 'b'])
  for (const [k, id] of ids.entries()) checker.applied(id, k + 1)
  return browsers.simulation.violation?.detail
}

test('C5d: the order checker lets later commands overtake those that await consent', () => {
  expect(applyInOrder('c', 'a', 'd', 'b')).toBeUndefined()
})

test('C5d: the order checker reports a swap of two commands that await consent', () => {
  expect(applyInOrder('c', 'd', 'b', 'a')).toBe('b at 3 overtook a at 4')
})

test('C5d: the order checker reports a swap of two later commands while others await consent', () => {
  expect(applyInOrder('d', 'a', 'c', 'b')).toBe('d at 1 overtook c at 3')
})
