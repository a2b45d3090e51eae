/** A server process that keeps lists, with a search of everything that its operator can see. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { readFolder } from '../../server/keeper/folder/inventory.ts'
import { isMissing } from '../../server/keeper/leveldb/snapshot.ts'
import { storeKeyOf } from '../../shared/keeper/encrypted/keys.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { startRecordingProxy } from './recording-proxy.ts'
import { bundledProgram } from './server-bundle.ts'
import { serveSiteProcess, type SiteProcess } from './site.ts'

/** `files` includes folders that a restore has moved aside. `records` are the database's, decompressed. */
type Place = 'files' | 'records' | 'backup' | 'log' | 'received'

export interface SearchableSite extends SiteProcess {
  /** Runs `flotilla backup` or `flotilla restore`, always with the same file. */
  run(command: 'backup' | 'restore'): Promise<void>
  /** The places that contain any of these values. Short values would match ciphertext by chance. */
  search(...values: readonly (string | Uint8Array)[]): Promise<readonly Place[]>
}

/** The arguments are those of `serveSiteProcess`. */
export async function serveSearchableSite(
  settings: Readonly<Record<string, string>> = {},
  cli?: string,
): Promise<SearchableSite> {
  const parent = mkdtempSync(join(tmpdir(), 'searchable-'))
  const [folder, backup] = [join(parent, 'lists'), join(parent, 'lists.backup')]
  const site = await serveSiteProcess({ ...settings, KEEP: folder }, undefined, cli)
  const proxy = await startRecordingProxy(Number(new URL(site.url).port))
  return {
    ...site,
    url: `http://localhost:${proxy.port}/`,
    async run(command) {
      const args = [cli ?? (await bundledProgram('keeper/commands')), command, backup]
      await promisify(execFile)(process.execPath, args, { env: { ...process.env, KEEP: folder } })
    },
    async search(...values) {
      const places: readonly (readonly [Place, readonly Buffer[]])[] = [
        ['files', filesUnder(parent).flatMap((file) => (file === backup ? [] : readIfPresent(file)))],
        ['records', await recordsOf(folder)],
        ['backup', readIfPresent(backup)],
        ['log', [Buffer.from(site.output())]],
        ['received', proxy.received()],
      ]
      const patterns = values.flatMap((value) => encodingsOf(Buffer.from(value)))
      const matches = (bytes: Buffer): boolean => patterns.some((pattern) => bytes.includes(pattern))
      return places.filter(([, contents]) => contents.some(matches)).map(([place]) => place)
    },
    async close() {
      proxy.close()
      await site.close()
      rmSync(parent, { recursive: true })
    },
  }
}

/** A share link's secret as text and as bytes, and the keys that decrypt its signals and its log. */
export function secretsOf(link: string): readonly (string | Uint8Array)[] {
  const secret = new URL(link).hash.slice(1)
  return [secret, Buffer.from(secret, 'base64url'), keysOf(secret).signalKey, storeKeyOf(secret)]
}

/** Inside a longer base64 text, a value has one of three encodings, depending on its offset. */
function encodingsOf(value: Buffer): readonly (string | Buffer)[] {
  const aligned = [0, 1, 2].map((start) => value.subarray(start, value.length - ((value.length - start) % 3)))
  return [
    value,
    value.toString('hex'),
    ...aligned.flatMap((part) => [part.toString('base64'), part.toString('base64url')]),
  ]
}

function filesUnder(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
}

/** A running database deletes files when it compacts. */
function readIfPresent(file: string): readonly Buffer[] {
  try {
    return [readFileSync(file)]
  } catch (error) {
    if (isMissing(error)) return []
    throw error
  }
}

function recordsOf(folder: string): Promise<readonly Buffer[]> {
  return readFolder(folder, async (snapshot) => {
    const records: Buffer[] = []
    for await (const [key, value] of snapshot.records()) records.push(Buffer.from(key), Buffer.from(value))
    return records
  })
}
