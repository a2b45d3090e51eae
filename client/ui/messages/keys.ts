/** The labels of keys. */
import { textsOf } from '../../i18n/language.svelte.ts'

export const KEYS = textsOf('keys')

const MAC_CAPS: { readonly [key: string]: string } = { Ctrl: '⌘', Alt: '⌥', Shift: '⇧' }

/** A key's label: the Mac symbol or the localized name. */
export function keyLabel(key: string, mac: boolean): string {
  const caps: { readonly [key: string]: string } = KEYS.caps
  return (mac ? MAC_CAPS[key] : undefined) ?? caps[key] ?? key
}
