/** `--beside` also runs the benchmarks in older commits, where the keeper's files are in other folders. */
import { existsSync } from 'node:fs'

const FOLDERS = ['leveldb/', 'folder/', '']

/** Imports the file of this name under server/keeper. */
export function importKeeperModule<Exports>(name: string): Promise<Exports> {
  const places = FOLDERS.map((folder) => new URL(`../../server/keeper/${folder}${name}`, import.meta.url))
  return import(places.find(existsSync)!.href) as Promise<Exports>
}
