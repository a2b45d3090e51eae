/** Writes the share links of several lists as plain text, which `shared/wire/link-list.ts` reads. */

/** One line for each list. The quotation marks delimit a name even if a text field joins the lines. */
export function asLinkList(lists: readonly { readonly name: string; readonly link: string }[]): string {
  return lists.map(({ name, link }) => `"${name.replaceAll(/\s+/g, ' ')}" ${link}\n`).join('')
}
