/**
 * Kills a server process while many holders append. The operating system still has what the process wrote, so this finds
 * early answers and partial records, but not a missing sync.
 */
import { createHash, randomBytes, randomInt } from 'node:crypto'
import { expect, onTestFinished } from 'vitest'
import { PART_BYTES } from '../../shared/keeper/encrypted/protocol.ts'
import { newId, Refusal, spawnStoreServer, StoreClient, type StoreServer } from '../support/store-client.ts'

const describeLog = (log: Buffer): string => `${log.length} bytes, ${createHash('sha256').update(log).digest('hex')}`

/** Appends random records to one log, and knows what that log may be after a crash. */
class Writer {
  readonly #id = newId()
  readonly #kind: 'room' | 'list'
  /** Pipelined requests share a write. Otherwise each part is written alone, which leaves incomplete records. */
  readonly #isPipelined: boolean
  /** The log as acknowledged, and then as it is after each unanswered record. */
  #possible: Buffer[] = [randomBytes(150)]
  #client!: StoreClient

  constructor(kind: 'room' | 'list', isPipelined: boolean) {
    this.#kind = kind
    this.#isPipelined = isPipelined
  }

  async keep(server: StoreServer): Promise<void> {
    const client = await StoreClient.connect(server, this.#id)
    await client.keep(this.#kind, this.#possible[0]!)
    client.close()
  }

  async acquireAndCheck(server: StoreServer): Promise<void> {
    this.#client = await StoreClient.connect(server, this.#id)
    const log = await this.#client.acquire()
    expect(this.#possible.map(describeLog), 'the acknowledged log, or a later one').toContain(describeLog(log))
    this.#possible = [log]
  }

  /** Resolves when the socket is disconnected. */
  async appendUntilKilled(onAcknowledged: () => void): Promise<void> {
    const appendRecord = (): Promise<void> => this.#appendRecord().then(onAcknowledged)
    try {
      for (;;) await Promise.all(Array.from({ length: this.#isPipelined ? randomInt(1, 4) : 1 }, appendRecord))
    } catch (error) {
      if (error instanceof Refusal) throw error
    }
  }

  async #appendRecord(): Promise<void> {
    // Three of the largest records fit into a holder's window.
    const record = randomBytes(randomInt(1, [300, 300, 5_000, 70_000][randomInt(4)]!))
    const partBytes = Math.min(Math.ceil(record.length / [1, 1, 2, 5][randomInt(4)]!), PART_BYTES)
    const isCheckpoint = randomInt(8) === 0
    this.#possible.push(isCheckpoint ? record : Buffer.concat([this.#possible.at(-1)!, record]))
    const answers: Promise<void>[] = []
    for (let at = 0; at < record.length; at += partBytes) {
      const more = at + partBytes < record.length
      const answer = this.#client.append(record.subarray(at, at + partBytes), { more, isCheckpoint })
      answers.push(answer)
      if (!this.#isPipelined) await answer
    }
    await Promise.all(answers)
    this.#possible.shift()
  }
}

/** `keep` is the server's setting KEEP. */
export async function expectRecordsSurviveKills(keep: string, { holders = 50, kills = 5 } = {}): Promise<void> {
  const writers = Array.from({ length: holders }, (_, k) => new Writer(k % 2 === 0 ? 'room' : 'list', k % 4 < 2))
  let server = await spawnStoreServer(keep)
  onTestFinished(() => server.kill())
  const acquireAndCheck = () => Promise.all(writers.map((writer) => writer.acquireAndCheck(server)))
  await Promise.all(writers.map((writer) => writer.keep(server)))
  await acquireAndCheck()
  for (let kill = 0; kill < kills; kill++) {
    const { child } = server
    let remaining = randomInt(4 * holders, 12 * holders)
    const killAtLast = (): void => {
      if (--remaining === 0) child.kill('SIGKILL')
    }
    await Promise.all(writers.map((writer) => writer.appendUntilKilled(killAtLast)))
    expect(remaining, 'the records that were still due when all holders were disconnected').toBeLessThanOrEqual(0)
    await server.kill()
    server = await spawnStoreServer(keep)
    await acquireAndCheck()
  }
}
