/** What the front page does with links and files. */
import { afterAll, expect, test } from 'vitest'
import { handOver } from '../support/hand-over.ts'
import { Stage } from '../support/environment.ts'

const stage = new Stage()
afterAll(() => stage.close())

test('a link opens its list also where the name of a new one belongs, and a dropped file shows its lists', () =>
  stage.play(async (scene) => {
    const list = await scene.found('E', 'E1', 'Picnic')
    await list.add('Bread')
    await scene.agree()
    const typed = await scene.open('E', 'E2')
    await typed.found(`Our list: ${list.link}`)
    await typed.page.getByRole('checkbox', { name: 'Bread' }).waitFor()
    const front = await scene.open('E', 'E3')
    await front.page.getByRole('link', { name: /Picnic/ }).waitFor()
    await handOver(front.page, 'drop', 'Fair\n\n[ ] Jam\n', 'fair.txt')
    const sheet = front.page.getByRole('dialog', { name: 'Import' })
    expect(await sheet.getByRole('list', { name: 'Preview' }).innerText()).toMatch(/^Fair\s+1 item$/)
    await sheet.getByRole('button', { name: 'Cancel' }).click()
    await handOver(front.page, 'paste', list.link)
    await front.page.getByRole('checkbox', { name: 'Bread' }).waitFor()
  }))
