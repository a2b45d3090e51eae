/** The contract of every Transport. */
import { LIMITS } from '../../shared/limits.ts'
import { same, type ContractScenario } from './scenario.ts'
import { bytesOf, isOf, ObservedTab, type TransportEnvironment } from './observed-tab.ts'

async function linked(environment: TransportEnvironment): Promise<readonly [ObservedTab, ObservedTab]> {
  const [a, b] = [await ObservedTab.opened(environment), await ObservedTab.opened(environment)]
  await Promise.all([a.untilUp(b), b.untilUp(a)])
  return [a, b]
}

/**
 * Resends until the message arrives. On a busy machine a link can time out, which loses what was sent on it. Either tab
 * may be the last to see the next link, so the message is resent after an `up` in either, and may arrive twice.
 */
async function deliver(a: ObservedTab, b: ObservedTab, message: string): Promise<void> {
  const hasArrived = (): boolean => b.messagesFrom(a).includes(message)
  while (!hasArrived()) {
    const [upsOfA, upsOfB] = [a.hellosOf(b).length, b.hellosOf(a).length]
    await a.call('send', b.id, message)
    await Promise.race([
      a.until('has another link', () => a.hellosOf(b).length > upsOfA),
      b.until('hears it, or has another link', () => hasArrived() || b.hellosOf(a).length > upsOfB),
    ])
  }
}

export const transportScenarios: readonly ContractScenario<TransportEnvironment>[] = [
  {
    title: 'each of three tabs links once to both others and receives their HELLOs',
    async play(environment) {
      const tabs = [
        await ObservedTab.opened(environment),
        await ObservedTab.opened(environment),
        await ObservedTab.opened(environment),
      ]
      for (const tab of tabs) for (const other of tabs) if (tab !== other) await tab.untilUp(other)
      for (const tab of tabs) for (const other of tabs) if (tab !== other) await tab.sendText(other, 'in touch')
      for (const tab of tabs) {
        for (const other of tabs) {
          if (tab === other) continue
          await tab.untilReceives(other, 'in touch')
          same(tab.hellosOf(other), [`hello of ${other.id}`], `what ${tab.id} knows of ${other.id}`)
        }
      }
    },
  },
  {
    title: 'small messages arrive once and in order, both ways at once',
    async play(environment) {
      const [a, b] = await linked(environment)
      const texts = Array.from({ length: 200 }, (_, at) => `message ${at}`)
      await Promise.all(texts.flatMap((text) => [a.sendText(b, text), b.sendText(a, text)]))
      await Promise.all([b.untilReceives(a, texts.at(-1)!), a.untilReceives(b, texts.at(-1)!)])
      same(b.textsFrom(a), texts, 'what b heard')
      same(a.textsFrom(b), texts, 'what a heard')
    },
  },
  {
    title: 'a message of any size up to the limit arrives whole',
    async play(environment) {
      const [a, b] = await linked(environment)
      const payloads = [bytesOf(''), bytesOf('x'), bytesOf('x'.repeat(9_999))]
      for (const size of [16_374, 16_375, 16_376, 16_383, 16_384, 32_750, 32_751, 300_000, LIMITS.messageBytes]) {
        payloads.push(`pattern:${size}`)
      }
      for (const message of payloads) await deliver(a, b, message)
      same([...new Set(b.messagesFrom(a))], payloads, 'what came')
    },
  },
  {
    title: 'a message to an unknown tab, to the sender itself, or beyond the size limit is dropped silently',
    async play(environment) {
      const [a, b] = await linked(environment)
      await a.sendText(a, 'to itself')
      await a.call('send', 'nobody', bytesOf('x'))
      await a.call('send', b.id, `pattern:${LIMITS.messageBytes + 1}`)
      await a.call('refuse', 'nobody', 'never met')
      await a.sendText(b, 'after')
      await b.untilReceives(a, 'after')
      same(b.textsFrom(a), ['after'], 'what b heard')
      same(a.textsFrom(a), [], 'what a heard of itself')
    },
  },
  {
    title: 'a changed HELLO is delivered over the existing link',
    async play(environment) {
      const [a, b] = await linked(environment)
      await a.call('setHello', bytesOf('changed'))
      await b.until('hears the new hello', () => b.hellosOf(a).includes('changed'))
      same(b.received.filter(({ type }) => type === 'down').length, 0, 'how often down')
      same(b.received.at(-1)?.type, 'hello', 'how it was told')
    },
  },
  {
    title: 'a cut drops messages both ways and reports down; after healing, the link is up with the current HELLO',
    async play(environment) {
      const [a, b] = await linked(environment)
      const c = await ObservedTab.opened(environment)
      await Promise.all([a.untilUp(c), b.untilUp(c)])
      await a.call('cut', [b.id])
      await Promise.all([
        a.sendText(b, 'lost'),
        b.sendText(a, 'lost'),
        a.call('setHello', bytesOf('said during the cut')),
      ])
      await Promise.all([a.untilDown(b), b.untilDown(a)])
      await Promise.all([a.sendText(b, 'lost too'), b.sendText(a, 'lost too')])
      await a.sendText(c, 'others hear me')
      await c.untilReceives(a, 'others hear me')

      await a.call('heal')
      await Promise.all([a.untilUp(b, 2), b.untilUp(a, 2)])
      await Promise.all([a.sendText(b, 'found'), b.sendText(a, 'found')])
      await Promise.all([b.untilReceives(a, 'found'), a.untilReceives(b, 'found')])
      same([b.textsFrom(a), a.textsFrom(b)], [['found'], ['found']], 'what came through')
      same(b.hellosOf(a).at(-1), 'said during the cut', 'the hello of a')
    },
  },
  {
    title: 'a tab that was cut by its peer as well is back only when both have healed',
    async play(environment) {
      const [a, b] = await linked(environment)
      await Promise.all([a.call('cut', [b.id]), b.call('cut', [a.id])])
      await Promise.all([a.untilDown(b), b.untilDown(a)])
      await a.call('heal')
      const c = await ObservedTab.opened(environment)
      await Promise.all([a.untilUp(c), c.untilUp(a)])
      same(a.hellosOf(b).length, 1, 'how often a met b')
      await b.call('heal')
      await Promise.all([a.untilUp(b, 2), b.untilUp(a, 2)])
    },
  },
  {
    title: 'a farewell is the last message of a link, and a peer that gets none still sees the link go down',
    async play(environment) {
      const [a, b] = await linked(environment)
      const c = await ObservedTab.opened(environment)
      await Promise.all([c.untilUp(a), c.untilUp(b), a.untilUp(c), b.untilUp(c)])
      await a.call('farewell', [[b.id, bytesOf('f'.repeat(1024))]])
      await Promise.all([b.untilDown(a), c.untilDown(a)])
      same(b.textsFrom(a), ['f'.repeat(1024)], 'the last words to b')
      same(c.textsFrom(a), [], 'the last words to c')
      same(
        b.received.slice(-2).map(({ type }) => type),
        ['message', 'down'],
        'how it ended',
      )
      await b.sendText(c, 'we stay')
      await c.untilReceives(b, 'we stay')
    },
  },
  {
    title: 'a farewell behind a large message still arrives, and is the last',
    async play(environment) {
      const [a, b] = await linked(environment)
      await a.call('send', b.id, `pattern:${1024 * 1024}`)
      await a.call('farewell', [[b.id, bytesOf('bye')]])
      await b.untilDown(a)
      same(b.textsFrom(a).at(-1), 'bye', 'the last words')
    },
  },
  {
    title: 'a refused tab receives the reason, loses the link, and is not linked again',
    async play(environment) {
      const [a, b] = await linked(environment)
      await a.call('refuse', b.id, 'another cluster – “über”')
      await b.until('is told', (events) =>
        events.some((event) => event.type === 'refused' && event.reason === 'another cluster – “über”'),
      )
      await Promise.all([b.untilDown(a), a.untilDown(b)])
      const c = await ObservedTab.opened(environment)
      await Promise.all([a.untilUp(c), b.untilUp(c), c.untilUp(a), c.untilUp(b)])
      await Promise.all([a.sendText(b, 'x'), b.sendText(a, 'x'), c.sendText(a, 'last'), c.sendText(b, 'last')])
      await Promise.all([a.untilReceives(c, 'last'), b.untilReceives(c, 'last')])
      same([a.hellosOf(b).length, b.hellosOf(a).length], [1, 1], 'how often they met')
      same([a.textsFrom(b), b.textsFrom(a)], [[], []], 'what they heard of each other')
    },
  },
  {
    title: 'a closed transport emits no more events, and its methods do not throw',
    async play(environment) {
      const [a, b] = await linked(environment)
      await a.call('close')
      await b.untilDown(a)
      const before = a.received.length
      await b.sendText(a, 'x')
      for (const [name, ...args] of [
        ['send', b.id, bytesOf('x')],
        ['setHello', bytesOf('x')],
        ['cut', [b.id]],
        ['heal'],
        ['refuse', b.id, 'x'],
        ['close'],
      ] as const) {
        await a.call(name, ...args)
      }
      const c = await ObservedTab.opened(environment)
      await c.untilUp(b)
      same(a.received.length, before, 'how much a was told')
      same(
        c.received.some((event) => isOf(event, a)),
        false,
        'c meets a',
      )
    },
  },
  {
    title: 'a crashed tab is reported as down after the link timeout',
    needs: 'crash',
    async play(environment) {
      const [a, b] = await linked(environment)
      await environment.crash!(a.tab)
      await b.untilDown(a)
    },
  },
]
