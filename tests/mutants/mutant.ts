/**
 * A mutant is a set of patches to the text of one or more files, applied while they are loaded. The product itself has
 * no switches.
 */
import { FILES } from './files.ts'

export interface Patch {
  readonly file: string
  /**
   * Must occur exactly once in the function `within`, or in the file without one. Any white space counts as one space.
   */
  readonly find: string
  readonly replace: string
  readonly within?: string | undefined
}

export interface Mutant {
  /** Describes the mutant. */
  readonly name: string
  /** Where it was seen: an implementation with its commit or file, a section of a paper, an RFC, or `ours`. */
  readonly source: string
  readonly patches: readonly Patch[]
}

/** Patches to one file. `within`: the function or method, with its # if it is private. */
export function inFile(file: keyof typeof FILES): (find: string, replace: string, within?: string) => Patch {
  return (find, replace, within) => ({ file: FILES[file], find, replace, within })
}

export function mutant(name: string, source: string, ...patches: readonly Patch[]): Mutant {
  return { name, source, patches }
}
