import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { createBridge } from '../../library/list/bridge.ts'
import { linkFile, listOnServer } from './fixture.ts'

const TOKEN = 'correct-horse-battery'

async function bridgeFor(file: string, timeout = 100_000) {
  const bridge = await createBridge([file], TOKEN, timeout)
  await once(bridge.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void bridge.close())
  return async (path: string, body?: BodyInit, token = TOKEN) => {
    const options = {
      headers: { authorization: `Bearer ${token}` },
      ...(body && { method: 'POST', body, duplex: 'half' }),
    }
    const response = await fetch(`http://127.0.0.1:${(bridge.address() as AddressInfo).port}${path}`, options)
    return { status: response.status, ...(await response.json()) }
  }
}

test('K66f: ten requests at once for one text add one item, which can be ticked and read', async () => {
  const { phone, link } = await listOnServer('encrypted', [])
  phone.close()
  const ask = await bridgeFor(linkFile(link, 'Einka\u0308ufe 2.txt'))
  const answers = await Promise.all(Array.from({ length: 10 }, () => ask('/Einkäufe 2/add', '{"text":"Käse"}')))
  expect(answers.map(({ status }) => status)).toEqual(Array(10).fill(200))
  const chunked = new Response('\ufeff{"text":"käse"}').body!
  expect(await ask('/Einkäufe 2/check', chunked)).toMatchObject({ status: 200, results: [{ result: 'ticked' }] })
  expect(await ask('/Einkäufe 2/?t=1')).toEqual({
    status: 200,
    name: 'Camping',
    items: [{ id: expect.any(String), text: 'Käse', done: true, section: null }],
  })
})

test('K66f: each wrong request gets its status, a code and a message, and changes nothing', async () => {
  const { file, shown } = await listOnServer('encrypted')
  const ask = await bridgeFor(file)
  const add = (text: unknown, token?: string) => ask('/food/add', JSON.stringify({ text }), token)
  for (const [answer, status, error] of [
    [add('Milk', 'wrong'), 401, 'token'],
    [ask('/food', undefined, ''), 401, 'token'],
    [ask('/food/add'), 404, 'route'],
    [ask('/constructor'), 404, 'route'],
    [ask('/100%'), 404, 'route'],
    [ask('/food/add', 'text=Milk'), 400, 'body'],
    [ask('/food/add', 'null'), 400, 'body'],
    [add(['Milk']), 400, 'body'],
    [add(' '), 400, 'empty'],
    [add(`Milk\n${'x'.repeat(2_001)}`), 422, 'too-long'],
    [add('Milk\n'.repeat(200_000)), 413, 'too-large'],
    [ask('/food/check', '{"text":"Jam"}'), 422, 'missing'],
  ] as const) {
    expect(await answer).toMatchObject({ status, error, message: expect.any(String) })
  }
  expect(await shown()).toEqual(['Tea'])
})

test('K66f: the bridge reports a replaced link, and uses a new one as soon as its file has it', async () => {
  const [first, second] = [await listOnServer('encrypted'), await listOnServer('encrypted', ['Jam'])]
  const ask = await bridgeFor(first.file)
  await first.phone.client.link.replace()
  expect(await ask('/food')).toMatchObject({ status: 410, error: 'replaced' })
  writeFileSync(first.file, second.link)
  expect(await ask('/food')).toMatchObject({ status: 200, items: [{ text: 'Jam' }] })
})

test('K66b: the deadline ends reads and queued writes while the server is silent', async () => {
  const silent = createServer((socket) => socket.on('error', () => {})).listen(0, '127.0.0.1')
  await once(silent, 'listening')
  onTestFinished(() => void silent.close())
  const ask = await bridgeFor(
    linkFile(`http://127.0.0.1:${(silent.address() as AddressInfo).port}/#${'A'.repeat(22)}`),
    2_000,
  )
  const answers = await Promise.all([ask('/food'), ask('/food/add', '{"text":"a"}'), ask('/food/add', '{"text":"b"}')])
  expect(answers.map(({ status, error }) => `${status} ${error}`)).toEqual(Array(3).fill('503 timeout'))
})

test('K66f: the bridge does not start with a short token, a link in place of a file, or two files of one name', async () => {
  const link = `https://example.org/#${'A'.repeat(22)}`
  await expect(createBridge([linkFile(link)], 'short')).rejects.toThrow('BRIDGE_TOKEN')
  await expect(createBridge([link], TOKEN)).rejects.toThrow('into a file')
  await expect(createBridge([linkFile(link), linkFile(link)], TOKEN)).rejects.toThrow('same name')
  await expect(createBridge([linkFile(link), 'missing.link'], TOKEN)).rejects.toThrow(/Argument 2.*no such file/)
})
