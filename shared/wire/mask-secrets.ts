/** Hides secrets in the addresses that errors and warnings quote, because apps log and report them (K68f). */

/** A lowercase host name. The limit on its last label excludes a secret that lost the `/#` before it. */
const HOST = /:\/\/(?:[a-z\d-]+\.)*(?:[a-z\d-]{1,19}(?![^/:#?]))?|[a-z\d-]{1,63}\.(?=[a-z])/
/** Long enough for most of a secret. Spaces and escapes do not end it, because mail and Markdown insert them. */
const LONG_PART = /[^/#?&.:]{12,}/
const HOST_OR_LONG_PART = new RegExp(`(${HOST.source})|${LONG_PART.source}`, 'g')
const WORD_OR_NUMBER = /^(?:[A-Za-z]?[a-z]{0,13}|\d{0,14})$/

/**
 * Writes `*` for each character of what may be a secret, even a damaged one. Its length and the stray characters in and
 * around it stay visible, because they show what is wrong with a link. Pass the quoted value, not a whole sentence.
 */
export function maskSecrets(address: string): string {
  return address.replaceAll(HOST_OR_LONG_PART, (part, host: string | undefined) => {
    const isReadable = host !== undefined || part.split(/[^a-z\d]+/i).every((word) => WORD_OR_NUMBER.test(word))
    return isReadable ? part : part.replaceAll(/(%2[03])|[\w-]/g, (_, escape: string | undefined) => escape ?? '*')
  })
}
