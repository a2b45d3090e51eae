/** Two servers' probes, with messages that the test can lose. */
import { expect, test } from 'vitest'
import { RemoteProbes } from '../../server/keeper/encrypted/remote-probes.ts'
import type { LogMessage } from '../../server/signaling/virtual-peers.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const settle = () => new Promise((resolve) => setImmediate(resolve))
const never = () => new Promise<boolean>(() => {})

/** `probe` runs on the server of Ann, who holds the log. */
function twoServers(probe: (id: string, holder: string, isHidden: boolean) => Promise<boolean> | null) {
  const clock = new MemoryClock()
  const answers: LogMessage[] = []
  const asking: RemoteProbes = new RemoteProbes({
    clock,
    send: (message) => void holding.handle(message),
    probe: () => null,
  })
  const holding = new RemoteProbes({
    clock,
    send: (message) => {
      answers.push(message)
      void asking.handle(message)
    },
    probe,
  })
  /** Resolves to the outcome, and the milliseconds until then. */
  const ask = async (isStillHeld = async () => true, isHidden = false) => {
    const start = clock.now()
    const outcome = asking.ask('log', 'ann', isHidden, isStillHeld).then((stays) => [stays, clock.now() - start])
    await settle()
    await clock.pass(5_000)
    return outcome
  }
  return { clock, asking, answers, ask }
}

test.each([true, false])(
  "K62: the asking server learns at once that the holder's probe ended with %s",
  async (stays) => {
    expect(await twoServers(async () => stays).ask()).toEqual([stays, 0])
  },
)

test("K62: the holder's server learns the log, the holder, and whether the asking tab is hidden", async () => {
  const probed: unknown[] = []
  await twoServers(async (...values) => probed.push(values) > 0).ask(undefined, true)
  expect(probed).toEqual([['log', 'ann', true]])
})

test('K62: a holder whose server does not answer loses the log after 1.5 s', async () => {
  const { ask, answers } = twoServers(() => null)
  expect([await ask(), answers]).toEqual([[false, 1_500], []])
})

test("K62: a holder stays if its own server's probe lasts longer than the asking server would wait", async () => {
  expect(await twoServers(never).ask()).toEqual([true, 1_100])
})

test('K62: the asking server stops waiting once the store no longer names the holder', async () => {
  const { ask, clock } = twoServers(() => null)
  expect(await ask(async () => clock.now() < 300)).toEqual([false, 300])
})

test.each([
  { room: 'log', holder: 'ben' },
  { room: 'another log', holder: 'ann' },
])('K62: an answer about $holder and $room does not end the wait for another holder or log', async (about) => {
  const { ask, asking } = twoServers(() => null)
  const outcome = ask()
  await asking.handle({ is: 'log-answer', stays: true, ...about })
  expect(await outcome).toEqual([false, 1_500])
})

test('K62: an answer that comes after the timeout does not decide the next question', async () => {
  const { ask, asking } = twoServers(() => null)
  await ask()
  await asking.handle({ is: 'log-answer', room: 'log', holder: 'ann', stays: true })
  expect(await ask()).toEqual([false, 1_500])
})

test('K62: the question fails if the store cannot be read while the answer is pending', async () => {
  const { asking, clock } = twoServers(() => null)
  const outcome = asking.ask('log', 'ann', false, () => Promise.reject(new Error('away'))).catch(String)
  await clock.pass(100)
  expect(await outcome).toBe('Error: away')
})
