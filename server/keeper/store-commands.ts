/** What the operator's commands need from a store. Each method rejects with a reason that follows the store's name. */
import { logNothing } from '../log.ts'
import { Problems } from '../problems.ts'
import { Keeper } from './keeper.ts'
import { KEEPER_LIMITS } from './limits.ts'
import { storeAt } from './open-store.ts'
import type { Inventory } from './store.ts'

export interface StoreCommands {
  inventory(): Promise<Inventory>
  delete(id: string): Promise<void>
  /** Resolves to descriptions of the damage that the backup has corrected. */
  backUp(file: string): Promise<readonly string[]>
  /** `isPartial` allows leaving out what the store cannot keep. Resolves to further lines for the operator. */
  restore(file: string, isPartial: boolean): Promise<readonly string[]>
  /** Resolves to a sentence about what it did. */
  repair(): Promise<string>
}

/** Carries out the operator's Stop with a keeper of its own, which serves no tabs. */
export async function deleteWithoutServer(location: string, id: string): Promise<void> {
  const log: typeof logNothing = (event, { why } = {}) => {
    if (why !== undefined) process.stderr.write(`${event}: ${why}\n`)
  }
  const takeSeat = (): never => {
    throw new Error('no list is opened without a server')
  }
  const options = {
    name: '',
    limits: KEEPER_LIMITS,
    redis: null,
    takeSeat,
    log,
    problems: new Problems(log),
    count() {},
  }
  const keeper = await Keeper.open(storeAt(location, options), options)
  const refusal = await keeper.delete(id).finally(() => keeper.close())
  if (refusal !== null) throw new Error('the change could not be stored')
}

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`
