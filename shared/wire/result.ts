/**
 * Bad input and failures of the environment are values, not exceptions. The same shape as the host's Result, so the two
 * are interchangeable.
 */
export type Result<T, E> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: E }

export function accept<T>(value: T): { readonly ok: true; readonly value: T } {
  return { ok: true, value }
}

export function reject<E>(error: E): { readonly ok: false; readonly error: E } {
  return { ok: false, error }
}

/** Why bytes were rejected. Meant for counters by `type` and for logs, not for users. */
export type WireError =
  /** More bytes than allowed. */
  | { readonly type: 'too-large'; readonly bytes: number; readonly limit: number }
  /**
   * Not MessagePack, or a part of it that we do not accept (extensions, deep nesting, `__proto__`, broken UTF-8,
   * remaining bytes).
   */
  | { readonly type: 'malformed'; readonly why: string }
  /** An unknown version of this format. */
  | { readonly type: 'version'; readonly got: number }
  /** An unknown kind of message, entry, frame or record. */
  | { readonly type: 'unknown'; readonly what: string; readonly got: number }
  /** A known format with an invalid field. */
  | { readonly type: 'bad-field'; readonly field: string; readonly why: string }
