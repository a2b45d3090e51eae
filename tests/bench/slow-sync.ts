/** Makes a process's disk as slow to sync as a network volume. Linux only. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { findProgram } from '../support/programs.ts'

/** The delay blocks the thread that syncs, so LevelDB holds its locks and Node's pool is occupied as with a slow disk. */
const SOURCE = `
#include <sys/syscall.h>
#include <unistd.h>
int fsync(int fd) { usleep(DELAY_US); return syscall(SYS_fsync, fd); }
int fdatasync(int fd) { usleep(DELAY_US); return syscall(SYS_fdatasync, fd); }
`

/** Builds a library in `folder`, and returns the environment that loads it. Null without a C compiler. */
export function slowSyncs(folder: string, delayMs: number): Readonly<Record<string, string>> | null {
  const compiler = findProgram('cc')
  if (compiler === null) return null
  const library = join(folder, 'slow-sync.so')
  const args = ['-shared', '-fPIC', `-DDELAY_US=${1_000 * delayMs}`, '-o', library, '-x', 'c', '-']
  execFileSync(compiler, args, { input: SOURCE })
  return { LD_PRELOAD: library }
}
