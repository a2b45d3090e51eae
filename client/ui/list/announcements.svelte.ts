/**
 * What screen readers announce: changes by others, collected for 3 s, and edits that became agreed. Problems are announced at once. The
 * user's own edits are not repeated.
 */
import { isAlone } from './offline-status.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Holder, Item, ActivityEntry, PersonId, View } from '../../view.ts'
import { fleetWords } from '../messages/cluster.ts'
import { count, nameOf, short, WORDS } from '../messages/general.ts'
import { wasFirst } from '../messages/taking.ts'
import { unmarked } from '../messages/user-text.ts'

const GATHER_MS = 3_000
const LONG_MS = 2_000

const CLUSTER = textsOf('cluster')
const DEEDS = textsOf('deeds')

/** "Ben added Rope. Chi finished 2 items." Changes that `me` made in another tab are included. */
export function sayNews(news: readonly ActivityEntry[], me: PersonId): string {
  const groups = new Map<string, ActivityEntry[]>()
  for (const one of news) {
    const key = JSON.stringify([one.by?.id ?? null, one.did])
    groups.set(key, [...(groups.get(key) ?? []), one])
  }
  return [...groups.values()]
    .map(([first, ...more]) => {
      const who = first!.by === null ? WORDS.somebody : first!.by.id === me ? null : unmarked(nameOf(first!.by))
      const what = more.length === 0 || first!.did === 'renamed' ? short([first!, ...more].at(-1)!.what) : count(more.length + 1, 'item')
      return DEEDS.says(who, first!.did, what)
    })
    .join(WORDS.space)
}

export class Speech {
  polite = $state('')
  assertive = $state('')
  #heard: number | null = null
  #gathered: ActivityEntry[] = []
  #timer: ReturnType<typeof setTimeout> | null = null
  #tooFew = false
  #late = new Map<string, Item>()
  #leader: string | null = null
  /** Takes of others that were announced as the first. */
  readonly #first = new Set<string>()

  say(sentence: string): void {
    const words = unmarked(sentence)
    // A screen reader repeats a text only if the region changes.
    this.polite = this.polite === words ? `${words}\u00a0` : words
  }

  /** Called with each view. `panel`: the cluster panel is open, so changes of the leader are announced. */
  hear(view: View, panel: boolean): void {
    this.#hearOthers(view)
    this.#hearAgreement(view)
    this.#hearTrouble(view)
    const leader = view.fleet.tabs.find((tab) => tab.id === view.fleet.leader)
    if (leader !== undefined && leader.id !== this.#leader) {
      if (panel && this.#leader !== null) this.say(CLUSTER.newLeader(leader.me ? null : nameOf(leader.person), leader.term))
      this.#leader = leader.id
    }
  }

  end(): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
  }

  #hearOthers(view: View): void {
    const newest = view.news.at(-1)?.number ?? this.#heard ?? 0
    // Changes from before the page was opened are not announced.
    const since = this.#heard ?? newest
    this.#heard = Math.max(since, newest)
    this.#gathered.push(...view.news.filter((news) => news.number > since))
    if (this.#gathered.length === 0 || this.#timer !== null) return
    this.#timer = setTimeout(() => {
      this.#timer = null
      this.say(sayNews(this.#gathered, view.me.id))
      this.#gathered = []
    }, GATHER_MS)
  }

  #hearAgreement(view: View): void {
    if (view.list.at !== 'here') return
    const pending = new Map<string, Item>()
    let agreed = 0
    for (const item of view.list.items) {
      if (item.standing.is === 'pending') pending.set(item.id, item)
      else if (item.standing.is === 'agreed' && this.#wasLate(item.id)) agreed++
      if (item.holder?.wasFirst === true) this.#hearFirst(item.holder, item.text)
    }
    this.#late = pending
    if (agreed > 0) this.say(DEEDS.editsAgreed(agreed))
  }

  #hearFirst(holder: Holder, text: string): void {
    if (this.#first.has(holder.take)) return
    this.#first.add(holder.take)
    this.say(wasFirst(holder, text))
  }

  #wasLate(id: string): boolean {
    const standing = this.#late.get(id)?.standing
    return standing?.is === 'pending' && Date.now() - standing.since > LONG_MS
  }

  #hearTrouble(view: View): void {
    // A tab that is alone with its copy says so in the line under the title.
    const tooFew = view.fleet.mood === 'too-few' && view.list.at === 'here' && !isAlone(view.fleet)
    if (tooFew && !this.#tooFew) {
      this.assertive = CLUSTER.cutOff(fleetWords(view.fleet, { sending: false, choosing: false }).join(''))
    } else if (!tooFew && this.#tooFew) {
      this.assertive = ''
    }
    this.#tooFew = tooFew
  }
}
