/** A reference implementation of the list's rules, as simple as possible: an array with linear search. */
import { merge } from '../../shared/list/text-merge.ts'
import type { Back, Command, CommandResult, Refusal } from '../../shared/list/commands.ts'

export interface NaiveLimits {
  readonly items: number
  readonly tombstones: number
  readonly itemText: number
  readonly listName: number
}

interface Row {
  id: string
  text: string
  revision: number
  done: boolean
  heading: boolean
  cleared: boolean
  lastSection: string | null
  /** The serial number of the deletion. Null if the item is not deleted. */
  deletedAt: number | null
  /** The id of the take command that holds the item. */
  holder: string | null
  by: { text: string; done: string; place: string; presence: string; holder: string }
}

export class Naive {
  name = ''
  namedBy: string | null = null
  sortedBy: string | null = null
  rows: Row[] = []
  #deletions = 0
  readonly #limits: NaiveLimits

  constructor(limits: NaiveLimits) {
    this.#limits = limits
  }

  get items() {
    const rows = this.rows.filter((row) => row.deletedAt === null)
    return rows.map(({ id, text, revision, done, holder, heading }) => ({
      id,
      text,
      revision,
      done,
      ...(holder !== null && { holder }),
      ...(heading && { heading }),
    }))
  }

  clone(): Naive {
    const clone = new Naive(this.#limits)
    clone.name = this.name
    clone.namedBy = this.namedBy
    clone.sortedBy = this.sortedBy
    clone.rows = structuredClone(this.rows)
    clone.#deletions = this.#deletions
    return clone
  }

  /** Redirects a command to an existing item, if there is one, and makes its undo guard match. */
  aim(command: Command, at: number): Command {
    const row = this.rows[at % Math.max(1, this.rows.length)]
    const named = 'id' in command && row ? { ...command, id: row.id } : command
    const aimed = named.type === 'take' && row && at % 2 === 0 ? { ...named, from: row.holder } : named
    if (!('back' in aimed) || !aimed.back) return aimed
    const from = this.#setter(aimed)
    return from === null ? aimed : { ...aimed, back: { ...aimed.back, from } }
  }

  apply(command: Command, id: string): CommandResult {
    const reason = this.#refusal(command)
    if (reason !== null) return { ok: false, reason }
    if (command.type === 'rename') {
      if (command.name !== this.name || command.back) this.namedBy = command.back?.to ?? id
      this.name = command.name
      return { ok: true, id: null, revision: null, overwrote: false }
    }
    if (command.type === 'sort' || command.type === 'clear') {
      if (command.type === 'clear') for (const row of this.rows) row.cleared = true
      else if (command.back) this.sortedBy = command.back.to ?? id
      return { ok: true, id: null, revision: null, overwrote: false }
    }
    let overwrote = false
    if (command.type === 'add') {
      const by = { text: id, done: id, place: id, presence: id, holder: id }
      const row = { id, text: command.text, revision: 1, done: false, deletedAt: null, holder: null, by }
      this.rows.splice(this.#place(command), 0, {
        ...row,
        heading: !!command.heading,
        cleared: !!command.cleared,
        lastSection: null,
      })
    } else if (command.type === 'convert') {
      const row = this.#row(command.id)!
      const changes = row.heading !== command.heading
      this.#mark(row, 'done', changes, command, id)
      if (changes) row.holder = !command.heading && command.wasTaken && row.by.holder !== row.id ? row.by.holder : null
      if (changes || command.back) row.done = !command.heading && !!command.wasDone
      row.heading = command.heading
    } else if (command.type === 'edit') {
      const row = this.#row(command.id)!
      const { text, isConflict } = this.#merged(command)
      const isLast = command.back?.from === row.by.text
      overwrote = row.text !== text && !command.back && isConflict
      this.#mark(row, 'text', row.text !== text, isLast ? command : {}, id)
      if (row.text !== text) row.revision += 1
      row.text = text
    } else if (command.type === 'check') {
      const row = this.#row(command.id)!
      this.#mark(row, 'done', row.done !== command.done, command, id)
      if (row.done && !command.done && !command.back) row.cleared = false
      row.done = command.done
    } else if (command.type === 'take') {
      const row = this.#row(command.id)!
      const counts = command.taken || command.back !== undefined || (row.holder !== null && row.holder === command.from)
      this.#mark(row, 'holder', counts, command, id)
      if (counts) row.holder = command.taken ? row.by.holder : null
    } else if (command.type === 'move') {
      const row = this.#row(command.id)!
      const before = this.rows.map((one) => one.id).join()
      const moved = row.heading ? this.rows.filter((one) => this.#sectionOf(one) === row.id) : [row]
      const at = row.heading ? this.#endOf(this.#sectionOf(this.rows[this.#place(command) - 1])) : this.#place(command)
      const others = (rows: Row[]) => rows.filter((one) => !moved.includes(one))
      this.rows = [...others(this.rows.slice(0, at)), ...moved, ...others(this.rows.slice(at))]
      this.#mark(row, 'place', this.rows.map((one) => one.id).join() !== before, command, id)
    } else if (command.type === 'delete' || command.type === 'restore') {
      const row = this.#row(command.id)!
      const changes = (command.type === 'delete') === (row.deletedAt === null)
      this.#mark(row, 'presence', changes, command, id)
      if (changes) row.deletedAt = command.type === 'delete' ? (this.#deletions += 1) : null
      if (changes) row.lastSection = command.type === 'delete' && !row.heading ? this.#sectionOf(row) : null
      const tombstones = this.rows.filter((one) => one.deletedAt !== null).sort((a, b) => a.deletedAt! - b.deletedAt!)
      const dropped = tombstones.slice(0, Math.max(0, tombstones.length - this.#limits.tombstones))
      this.rows = this.rows.filter((one) => !dropped.includes(one))
      return { ok: true, id: row.id, revision: row.revision, overwrote: false }
    }
    const itemId = 'id' in command ? command.id : id
    return { ok: true, id: itemId, revision: this.#row(itemId)!.revision, overwrote }
  }

  #refusal(command: Command): Refusal | null {
    if (command.type === 'skip') return 'skipped'
    const row = 'id' in command ? this.#row(command.id) : undefined
    if ('id' in command && !row) return 'gone'
    if (row && row.deletedAt !== null && ['edit', 'check', 'move', 'take', 'convert'].includes(command.type)) {
      return 'deleted'
    }
    if ('text' in command && command.text.length > this.#limits.itemText) return 'too-long'
    if ('name' in command && command.name.length > this.#limits.listName) return 'too-long'
    if ('after' in command && this.#place(command) < 0) return 'gone'
    if (row?.heading && ((command.type === 'check' && command.done) || (command.type === 'take' && command.taken))) {
      return 'changed'
    }
    if (command.type === 'edit' && command.was !== undefined) {
      const { text, isConflict } = this.#merged(command)
      return command.back && isConflict ? 'changed' : text.length > this.#limits.itemText ? 'too-long' : null
    }
    if ('back' in command && command.back && this.#setter(command) !== command.back.from) return 'changed'
    if (command.type === 'take' && command.taken && !command.back && ![null, command.from].includes(row!.holder)) {
      return 'changed'
    }
    if (command.type === 'delete' && command.untouched && Object.values(row!.by).some((by) => by !== row!.id)) {
      return 'changed'
    }
    const brings = command.type === 'add' || (command.type === 'restore' && row!.deletedAt !== null)
    return brings && this.items.length >= this.#limits.items ? 'full' : null
  }

  #merged({ id, revision, was, text }: Command & { type: 'edit' }) {
    const row = this.#row(id)!
    return was === undefined ? { text, isConflict: revision < row.revision } : merge(was, row.text, text)
  }

  #setter(command: Command): string | null {
    if (command.type === 'rename') return this.namedBy
    if (command.type === 'sort') return this.sortedBy
    if (!('id' in command)) return null
    const what = {
      edit: 'text',
      check: 'done',
      convert: 'done',
      move: 'place',
      delete: 'presence',
      restore: 'presence',
      take: 'holder',
    } as const
    return this.#row(command.id)?.by[what[command.type]] ?? null
  }

  #row(id: string): Row | undefined {
    return this.rows.find((row) => row.id === id)
  }

  /** The index at which to insert. Negative if the anchor is unknown. */
  #place({ after, section }: { after: string | null; section?: string | null }): number {
    const at =
      after === null ? 0 : after === 'end' ? this.rows.length : this.rows.findIndex((row) => row.id === after) + 1 || -1
    if (section === undefined || (section !== null && !this.#row(section))) return at
    const wanted = section === null ? null : this.#sectionOf(this.#row(section))
    return at >= 0 && this.#sectionOf(this.rows[at - 1]) === wanted ? at : this.#endOf(wanted)
  }

  #sectionOf(row: Row | undefined): string | null {
    const above = row ? this.rows.slice(0, this.rows.indexOf(row) + 1) : []
    return above.findLast((one) => one.heading && one.deletedAt === null)?.id ?? null
  }

  #endOf(section: string | null): number {
    return this.rows.findLastIndex((row) => this.#sectionOf(row) === section) + 1
  }

  #mark(row: Row, what: keyof Row['by'], changes: boolean, command: object & { back?: Back }, id: string): void {
    if (changes || command.back) row.by[what] = command.back?.to ?? id
  }
}
