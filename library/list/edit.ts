/** Adds and ticks items for a script. Items are named by their text, so repeating a call adds nothing more. */
import { rememberedIn } from '../../client/state/remembered.ts'
import { placeInSection } from '../../client/state/sections.ts'
import { bytesOf } from '../../client/tab/encode-command.ts'
import { ItemNotifier } from '../../client/tab/item-notifier.ts'
import { Duplicates } from '../../client/text/duplicates.ts'
import { Memory } from '../../client/text/memory.ts'
import { keepsList } from '../../shared/keeper/keep-requests.ts'
import { addressesToNotify } from '../../shared/list-client/queries.ts'
import { END, type Command, type ItemId, type Refusal } from '../../shared/list/commands.ts'
import { overlay } from '../../shared/list/optimistic.ts'
import type { PushChannel } from '../../shared/mesh/types.ts'
import { addressOf, withoutSecret, type ListOnServer } from './address.ts'
import { ScriptError, within } from './errors.ts'
import { SCRIPT, visitList, type Visit } from './visit.ts'

/** A text that matches no item may be the link or secret of another list, given in the wrong place. */
const SECRET = /(?<=^|#)[\w-]{21}[AQgw](?![\w-])/g

interface LineResult {
  readonly text: string
  readonly ok: boolean
  readonly result: 'added' | 'unticked' | 'ticked' | 'unchanged' | 'missing' | Refusal
  readonly id: ItemId | null
}

/**
 * Resolves once each text is agreed or refused. `list` is a link, or a file with one. After any `ScriptError` but
 * `unknown`, nothing was changed.
 */
export async function edit(
  verb: 'add' | 'check',
  list: string,
  texts: readonly string[],
  deadline: AbortSignal,
): Promise<readonly LineResult[]> {
  const address = await within(deadline, addressOf(list))
  return visitList(address, deadline, async (visit) => {
    const results = await Promise.all((verb === 'add' ? add : check)(visit, texts))
    const news = results.flatMap(({ result, id }) => (result === 'added' || result === 'unticked' ? (id ?? []) : []))
    await notify(visit, address, news)
    return results.map((line) => {
      const text = withoutSecret(line.text, address)
      return { ...line, text: line.ok ? text : text.replaceAll(SECRET, '…') }
    })
  })
}

/** Why the first refused line was refused. */
export function failureIn(results: readonly LineResult[]): ScriptError | null {
  const result = results.find(({ ok }) => !ok)?.result
  if (result === undefined) return null
  return new ScriptError(result === 'full' || result === 'missing' ? result : 'changed')
}

/** Adds each text to its remembered section, unticks it if it is done, and skips it if it is open. */
function add(visit: Visit, texts: readonly string[]): readonly Promise<LineResult>[] {
  const { agreed, level } = visit.client.replica
  const list = indexOf(visit)
  const memory = agreed.hasHeadings ? new Memory().of(rememberedIn(overlay(level, agreed, []), agreed.past)) : null
  return texts.map(async (text): Promise<LineResult> => {
    const item = list.find(text)
    if (item?.done === false) return { text, ok: true, result: 'unchanged', id: item.id }
    if (item !== null) return submit(visit, text, 'unticked', { type: 'check', id: item.id, done: false })
    const place = placeInSection(agreed, memory?.headingOf(text, list)?.id, memory?.neighbourOf(text, list)?.id)
    return submit(visit, text, 'added', { type: 'add', text, after: END, ...place })
  })
}

function check(visit: Visit, texts: readonly string[]): readonly Promise<LineResult>[] {
  const list = indexOf(visit)
  return texts.map(async (text): Promise<LineResult> => {
    const item = list.find(text)
    if (item === null) return { text, ok: false, result: 'missing', id: null }
    if (item.done) return { text, ok: true, result: 'unchanged', id: item.id }
    return submit(visit, text, 'ticked', { type: 'check', id: item.id, done: true })
  })
}

function indexOf({ client }: Visit): Duplicates {
  const { items } = client.replica.agreed.view()
  return new Duplicates().of(
    items.map(({ id, text, revision, done, heading }) => ({
      id,
      text,
      revision,
      done,
      ...(heading && { heading }),
      status: { is: 'agreed' },
    })),
  )
}

async function submit(
  { client, inTime }: Visit,
  text: string,
  result: LineResult['result'],
  command: Command,
): Promise<LineResult> {
  const answer = await inTime(client.submit(bytesOf(command, client.replica.level))).catch((error: unknown) => {
    throw new ScriptError('unknown', ScriptError.from(error).message)
  })
  if (!answer.ok && answer.reason === 'unknown') throw new ScriptError('unknown')
  return answer.ok ? { text, ok: true, result, id: answer.id } : { text, ok: false, result: answer.reason, id: null }
}

/** Never rejects, because the items are agreed. Ended subscriptions are left for a page to remove. */
async function notify(
  { client, mesh, clock }: Visit,
  { server }: ListOnServer,
  items: readonly ItemId[],
): Promise<void> {
  const offer = mesh.push?.offer()
  if (!offer || keepsList(mesh.keepStatus) !== true) return
  const channel: PushChannel = {
    // Without a contact, `buildPush` would read the page's `location`.
    offer: () => ({ ...offer, contact: offer.contact ?? `https://${new URL(server.url).host}` }),
    send: (request) => mesh.push!.send(request),
  }
  await new ItemNotifier({
    clock,
    author: () => SCRIPT.name,
    list: () => client.replica.agreed,
    hasPending: () => false,
    isHidden: () => true,
    isOffline: () => false,
    recipients: () => addressesToNotify(client),
    channel: () => channel,
    handleGone() {},
  }).handleAgreed(items)
}
