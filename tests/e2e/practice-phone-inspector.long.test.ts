/** Practice's inspector and the button that opens it, on a phone. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const PHONE = { width: 390, height: 844 }
const SMALL_PHONE = { width: 360, height: 640 }

test.each(['log-repair/3', 'figure-8/4'])(
  'on a phone, the practice step %s shows the whole diagram and the whole inspector together',
  (step) =>
    environment.play(async (scenario) => {
      const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice/${step}`)
      const diagram = page.getByRole('region', { name: 'Network' })
      const inspector = page.getByRole('region', { name: 'Inspector' })
      const expectBothVisible = async (): Promise<void> => {
        const [above, below] = [(await diagram.boundingBox())!, (await inspector.boundingBox())!]
        const next = (await page.getByRole('button', { name: 'Next' }).boundingBox())!
        expect(Math.round(above.y)).toBeGreaterThanOrEqual(0)
        expect(above.y + above.height).toBeLessThanOrEqual(below.y)
        expect(below.y + below.height).toBeLessThanOrEqual(next.y)
        expect(await inspector.evaluate((element) => element.scrollHeight - element.clientHeight)).toBe(0)
      }
      await inspector.waitFor()
      await page.setViewportSize(PHONE)
      await expectBothVisible()

      // The text, its question and the diagram already fill this screen.
      await page.setViewportSize(SMALL_PHONE)
      await diagram.evaluate((element) => element.scrollIntoView())
      await expectBothVisible()
    }),
)

test('on a phone, no boat or label of a partitioned cluster overlaps the Messages button', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice/figure-8/5`)
    await page.getByText('2 of 5 cannot').waitFor()
    const button = page.getByRole('button', { name: 'Messages', exact: true })
    const overlapping = (): Promise<readonly string[]> =>
      button.evaluate((element) => {
        const { left, top, right, bottom } = element.getBoundingClientRect()
        return [...document.querySelectorAll('button[data-node], button[data-node] .label')]
          .filter((part) => {
            const box = part.getBoundingClientRect()
            return box.left < right && left < box.right && box.top < bottom && top < box.bottom
          })
          .map((part) => part.textContent)
      })
    for (const size of [{ width: 390, height: 720 }, SMALL_PHONE]) {
      await page.setViewportSize(size)
      // The diagram measures its space in one frame, and its labels in the next.
      await page.evaluate(async () => {
        for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame)
      })
      expect(await overlapping()).toEqual([])
    }
  }))
