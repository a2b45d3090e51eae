/** False on Windows. Tests that need signals, file modes, `ps` or a POSIX shell are skipped there. */
export const isPosix: boolean = process.platform !== 'win32'
