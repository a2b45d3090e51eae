/** Watches a keeper's folder from outside: its files, and the free space of its disk. */
import type { Problems } from '../../problems.ts'
import { damagedCopiesOf, namesIn } from '../leveldb/folder-files.ts'
import { hasFreeSpace } from '../leveldb/free-space.ts'

export class FolderMonitor {
  readonly #folder: string
  readonly #problems: Problems
  #hadDatabase = false

  constructor(folder: string, problems: Problems) {
    this.#folder = folder
    this.#problems = problems
  }

  /** Reports or clears the folder's problems, and returns its file names. Never rejects. */
  async check(): Promise<readonly string[]> {
    const [folder, problems] = [this.#folder, this.#problems]
    const names = await namesIn(folder).catch((): readonly string[] => [])
    const hasDatabase = names.includes('CURRENT')
    this.#hadDatabase ||= hasDatabase
    // LevelDB keeps writing to deleted files and reports success, so check that the database still exists.
    if (hasDatabase) problems.resolve('folder-lost')
    else if (this.#hadDatabase) {
      problems.report('folder-lost', 'the folder or its file CURRENT was removed while the server runs')
    }
    if (await hasFreeSpace(folder).catch(() => true)) problems.resolve('disk-full')
    else problems.report('disk-full', 'the disk is nearly full, so no further list is opened')
    const [copy] = await damagedCopiesOf(folder).catch(() => [])
    if (copy === undefined) problems.resolve('damaged-folder')
    else {
      problems.report(
        'damaged-folder',
        `the folder was damaged and has been rebuilt. Remove ${copy} when you no longer need it`,
      )
    }
    return names
  }
}
