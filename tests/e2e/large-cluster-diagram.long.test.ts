/** The diagram of a large room: node markers and names neither overlap nor leave the diagram. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { writeRecording } from '../../client/visualizer/playback/recording-file.ts'
import { drawn, frameOf } from '../visualizer/fixture.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const NAMES = ['Ana', 'Vermilion', 'Donaudampfschifffahrtskapitän', 'Chi']
const WINDOWS = [
  [{ width: 1280, height: 800 }, '100%'],
  [{ width: 390, height: 844 }, '100%'],
  [{ width: 360, height: 740 }, '200%'],
] as const

/** A recording of `count` nodes in which the fourth leads and the last `cutOff` are partitioned off. */
function recordingOf(count: number, cutOff: number): Buffer {
  const ids = Array.from({ length: count }, (_, nth) => `n${nth}`)
  const participants = ids.map((node, nth) => ({
    node,
    person: `${nth % NAMES.length}`,
    name: NAMES[nth % NAMES.length]!,
  }))
  const nodes = ids.map((id) =>
    drawn(id, { role: id === 'n3' ? 'leader' : 'follower', leader: 'n3', voters: ids.slice(0, 5) }),
  )
  const faults = cutOff === 0 ? [] : [{ do: 'cut', some: ids.slice(0, -cutOff), others: ids.slice(-cutOff) } as const]
  return Buffer.from(writeRecording({ version: 1, crew: participants, from: frameOf({ nodes, faults }), events: [] }))
}

/** Counts the nodes and the overlapping or overflowing parts, and checks that the leader's name is visible. */
const inspectDiagram = (page: Page) =>
  page.getByRole('region', { name: 'Network' }).evaluate((mesh) => {
    const bounds = mesh.getBoundingClientRect()
    const boats = [...mesh.querySelectorAll<HTMLElement>('[data-node]')]
    const named = boats.filter((boat) => boat.querySelector('b')!.checkVisibility({ visibilityProperty: true }))
    const names = named.map((boat) => boat.querySelector('b')!.parentElement!.getBoundingClientRect())
    const markers = boats.map((boat) => boat.getBoundingClientRect())
    const overlap = (a: DOMRect, b: DOMRect) =>
      a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom
    const isOut = ({ left, top, right, bottom }: DOMRect) =>
      left < bounds.left || top < bounds.top || right > bounds.right || bottom > bounds.bottom
    const wrong = [
      ...names.filter((name) => isOut(name) || names.some((other) => other !== name && overlap(name, other))),
      ...markers.filter((a) => isOut(a) || markers.some((b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < a.width)),
    ]
    return {
      boats: boats.length,
      wrong: wrong.length,
      namesLeader: named.some(({ dataset }) => dataset['role'] === 'leader'),
    }
  })

test('the diagram of 13, 40 or 64 nodes has no overlaps on a desktop or a phone, with or without a partition', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice`)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await page.getByRole('button', { name: 'Next' }).waitFor()
    for (const [count, cutOff] of [
      [13, 0],
      [13, 5],
      [40, 0],
      [40, 1],
      [64, 0],
    ] as const) {
      const name = `${count}-${cutOff}.json`
      await page
        .locator('input[type=file]')
        .setInputFiles({ name, mimeType: 'application/json', buffer: recordingOf(count, cutOff) })
      await page.getByRole('heading', { name }).waitFor()
      for (const [size, letters] of WINDOWS) {
        await page.setViewportSize(size)
        await page.evaluate((letters) => (document.documentElement.style.fontSize = letters), letters)
        // The diagram measures sizes in one frame and uses them in the next.
        for (let frames = 0; frames < 4; frames++) await page.evaluate(() => new Promise(requestAnimationFrame))
        expect
          .soft(await inspectDiagram(page), `${name} in ${size.width} px`)
          .toEqual({ boats: count, wrong: 0, namesLeader: true })
      }
    }
  }))
