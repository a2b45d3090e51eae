/** The commands as processes: output and exit codes. */
import { expect, test } from 'vitest'
import { flotilla } from '../server/flotilla-command.ts'
import { newFolder } from '../server/folders.ts'
import { listOnServer } from './fixture.ts'

const run = (...args: string[]) => flotilla(newFolder(), ...args)

test('K66b: the commands print each outcome, and exit with 0 only if everything is agreed', async () => {
  const { phone, file, link, secret } = await listOnServer('encrypted', ['Tea\u001b[2J'])
  phone.close()
  const redacted = link.replace(secret, '…')
  const piped = run('add', file, '-', link)
  piped.child.stdin!.end('\ufeffMilk\r\nEggs\r\n')
  expect(await piped.ended).toEqual({ code: 0, output: `added: Milk\nadded: Eggs\nadded: ${redacted}\n` })
  expect(await run('check', link, 'milk', 'Jam').ended).toEqual({
    code: 1,
    output: expect.stringContaining('ticked: milk\nmissing: Jam\n'),
  })
  expect(await run('show', file).ended).toEqual({ code: 0, output: `Tea [2J\nEggs\n${redacted}\n` })
  expect(JSON.parse((await run('show', file, '--json').ended).output).items[1]).toMatchObject({
    text: 'Milk',
    done: true,
  })
  expect(await run('add', file, '').ended).toEqual({ code: 2, output: 'The text is empty.\n' })
  expect(await run('bridge', file).ended).toEqual({ code: 2, output: expect.stringContaining('BRIDGE_TOKEN') })
})

test('K66a: a call with fifty lines prints only their outcomes', async () => {
  const { file } = await listOnServer('encrypted')
  const texts = Array.from({ length: 50 }, (_, k) => `Item ${k}`)
  expect(await run('add', file, ...texts).ended).toEqual({
    code: 0,
    output: texts.map((text) => `added: ${text}\n`).join(''),
  })
})

test.each(['-peas', '-p5', '-v', '--keep receipts', '--trust Milk'])(
  'K66b: add refuses "Tea %s" as wrong usage, because a text would be dropped',
  async (texts) => {
    expect(await run('add', 'food.link', 'Tea', ...texts.split(' ')).ended).toEqual({
      code: 2,
      output: expect.stringContaining('Put -- before texts'),
    })
  },
)

test("K66e: check takes a text with a dash after --, and does not echo another list's link", async () => {
  const { file } = await listOnServer('encrypted', ['-peas'])
  const other = 'http://localhost:1/#q7Lw-Zk3_RtY8uPa2mXc5A'
  const { output } = await run('check', file, '--port', '3000', '--', '-peas.', other).ended
  expect(output).toContain('ticked: -peas.\nmissing: http://localhost:1/#…\n')
})

test('K66b: a closed pipe for messages does not change the exit code', async () => {
  const { child, ended } = run('add', 'food.link', '')
  child.stderr!.destroy()
  expect((await ended).code).toBe(2)
})

test.each([
  'ad LINK milk',
  'LINK',
  'SECRET',
  '--LINK',
  'add milk LINK',
  'keep http://localhost:1/#SECRETx',
  'backup LINK',
  '--port LINK',
  '--port localhost/#SECRET',
  '--port SECRET',
  '--host SECRET',
  'restore SECRET',
  'keep SECRET',
])('K66e: the mistyped command "%s" does not print the secret', async (line) => {
  const secret = 'q7Lw-Zk3_RtY8uPa2mXc5A'
  const args = line.replace('LINK', 'http://localhost:1/#SECRET').replace('SECRET', secret).split(' ')
  const { code, output } = await run(...args).ended
  expect(code).not.toBe(0)
  expect(output).toMatch(/link|Unexpected|Unknown/)
  expect(output).not.toContain(secret.slice(0, 8))
})

test.each(['restore SECRET.', 'restore localhost:1/SECRET', 'keep http://localhost:1/SECRET/#SECRET'])(
  'K68f: the failing command "%s" masks the secret',
  async (line) => {
    const { output } = await run(...line.replaceAll('SECRET', 'q7Lw-Zk3_RtY8uPa2mXc5A').split(' ')).ended
    expect(output).toContain('*'.repeat(22))
    expect(output).not.toContain('q7Lw')
  },
)
