/** Where a keeper stores things: the path of a folder, or the address of a PostgreSQL database. */

const ADDRESS = /^(postgres(?:ql)?:\/\/)(?:[^\s/?#]*@)?([^\s/?#@]*(?:\/[^\s/?#@]*)?)(?:\?[^\s#@]*)?$/i

export const DATABASE_ADDRESS =
  'an address like postgres://user:password@localhost:5432/flotilla. In a password, percent-encode / ? # % and spaces (%2F %3F %23 %25 %20)'

/** Also true for a mistyped address, which must not become the name of a folder, because it may have a password. */
export const isDatabase = (location: string): boolean =>
  /postgres[\w+]*:\/\/|^postgres(?:ql)?:|:\/\/.*@|\spassword=/is.test(location)

/** An unencoded `/`, `?` or `#` ends the host early, so that the rest of a password would be taken for another part. */
export function isValidLocation(location: string): boolean {
  if (!isDatabase(location)) return true
  try {
    decodeURIComponent(location)
  } catch {
    return false
  }
  // The driver allows an empty host after a user, for a Unix socket.
  return ADDRESS.test(location) && URL.canParse(location.replace('@/', '@localhost/'))
}

/** For messages. Of an address, it has neither the user, the password nor the parameters. */
export function nameOf(location: string): string {
  if (!isDatabase(location)) return location
  return isValidLocation(location) ? location.replace(ADDRESS, '$1$2') : 'postgres://…'
}
