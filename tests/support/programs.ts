/** Finds external programs, for tests of the commands and configuration files in docs/running.md. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** The program's path, or null. Also searches the sbin folders, which Debian puts only on root's PATH. */
export function findProgram(name: string): string | null {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/sbin']
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path)) ?? null
}
