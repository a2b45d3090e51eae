/**
 * Pages of 1.1.0 and earlier left their pending edits in sessions without a rank. The outbox returns those by name, so
 * an item often comes before the one that it was added after.
 */
import { expect, test } from 'vitest'
import { commandId, END } from '../../shared/list/commands.ts'
import { ownerFor, sessionName } from '../../shared/replica/session-name.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import type { EncryptedDeployment } from './encrypted/deployment.ts'
import { Users } from './encrypted/users.ts'
import { SlowLine, type SlowLineOptions } from './slow-line/slow-line.ts'

/** The item that the next page adds its own after, given the pending ones from oldest to newest. */
const ANCHORS = {
  /** 1.1.0 drew pending edits by session name, and omitted those whose anchor it had not drawn yet. */
  'the last one drawn'(pending: { id: string; after: string }[]) {
    const drawn: string[] = [END]
    for (const { id, after } of pending.toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
      if (drawn.includes(after)) drawn.splice(drawn.indexOf(after) + 1, 0, id)
    }
    return drawn.at(-1)!
  },
  'the previous one': (pending: { id: string }[]) => pending.at(-1)?.id ?? END,
}

test.each<[number, keyof typeof ANCHORS, SlowLineOptions['app'], number]>([
  [30, 'the last one drawn', 'encrypted list', 10_000],
  [100, 'the last one drawn', 'readable list', 10_000],
  [300, 'the last one drawn', 'unkept list', 10_000],
  [300, 'the last one drawn', 'encrypted list', 64],
  [300, 'the previous one', 'encrypted list', 10_000],
])(
  'C22: the items of %i unranked pages, each after %s, all arrive once within 50 s (%s, %i kbit/s)',
  async (count, anchor, app, bandwidth) => {
    const line = await SlowLine.create({ app, bandwidth, seed: count }, 1)
    const deployment = line.app.deployment as EncryptedDeployment
    const phone = (await line.awayPhone(3_000)).tab
    const { outbox, room } = phone.page.options
    const pending: { session: string; id: string; after: string; text: string }[] = []
    for (let k = 0; k < count; k++) {
      const session = sessionName(0, ownerFor('0123abcd', deployment.simulation.randomId(), 0))
      pending.push({ session, id: commandId(session, 1), after: ANCHORS[anchor](pending), text: `item ${k}` })
    }
    for (const { session, after, text } of pending) {
      void outbox.put(room, session, 1, packCommand({ type: 'add', after, text }))
    }
    await line.app.wait(200)
    phone.close()
    const { client } = await new Users(deployment).open(deployment.browsers.at(-1)!)
    await line.until(() => client.proposals.count === count)

    line.setBandwidth(phone.page.machine, bandwidth)
    const took = await line.until(() => client.proposals.count === 0)
    const [, ...texts] = client.replica.agreed.view().items.map(({ text }) => text)
    expect(texts.toSorted()).toEqual(pending.map(({ text }) => text).toSorted())
    expect(took).toBeLessThan(50_000)
  },
)
