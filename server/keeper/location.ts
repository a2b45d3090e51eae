/** Where a keeper stores things: the path of a folder, or the address of a PostgreSQL database. */

const ADDRESS = /^(postgres(?:ql)?:\/\/)(?:[^\s/?#]*@)?([^\s/?#@]*(?:\/[^\s/?#@]*)?)(?:\?[^\s#@]*)?$/i

export const DATABASE_ADDRESS =
  'an address like postgres://user:password@localhost:5432/flotilla. In a password, percent-encode @ / ? # & % and spaces (%40 %2F %3F %23 %26 %25 %20)'

/** An address, also with a mistyped or missing scheme. One letter before a colon is a drive on Windows. */
const LIKE_ADDRESS = /postgres[\w+]*:\/\/|^(?:jdbc:)?postgre\w*:|:\/\/.*@|^\w{2,}(?:\/\/\w+)?:.*@/is
/** A connection string of libpq or .NET, such as `host=localhost password=secret`. */
const LIKE_KEYWORDS = /^(?:host|hostaddr|dbname|server)\s*=|(?:^|[\s;?&])password\s*=/i

/** Also true for a mistyped address, which must not become the name of a folder, because it may have a password. */
export const isDatabase = (location: string): boolean => LIKE_ADDRESS.test(location) || LIKE_KEYWORDS.test(location)

/** An unencoded `/`, `?` or `#` ends the host early, so that the rest of a password would be taken for another part. */
export function isValidLocation(location: string): boolean {
  if (!isDatabase(location)) return true
  try {
    decodeURIComponent(location)
  } catch {
    return false
  }
  // The driver allows an empty host after a user, for a Unix socket.
  const withHost = location.replace('@/', '@localhost/')
  if (!ADDRESS.test(location) || !URL.canParse(withHost)) return false
  // After a wrong separator, a password parameter is part of a name, which messages repeat.
  const { host, pathname, searchParams } = new URL(withHost)
  return ![host, pathname, ...searchParams.values()].some((part) => /password=/i.test(part))
}

/** For messages. Of an address, it has neither the user, the password nor the parameters. */
export function nameOf(location: string): string {
  if (!isDatabase(location)) return location
  return isValidLocation(location) ? location.replace(ADDRESS, '$1$2') : 'postgres://…'
}
