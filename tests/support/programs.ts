/** Finds the external programs that some tests need. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { isPosix } from './platform.ts'

/** The program's path, or null. Searches the PATH and the sbin folders, which Debian puts only on root's PATH. */
export function findProgram(name: string): string | null {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/sbin'].filter(
    (folder) => folder !== '',
  )
  const extensions = isPosix ? [''] : (process.env['PATHEXT'] ?? '.COM;.EXE;.BAT;.CMD').split(';')
  const paths = folders.flatMap((folder) => extensions.map((extension) => join(folder, name + extension)))
  return paths.find((path) => existsSync(path)) ?? null
}
