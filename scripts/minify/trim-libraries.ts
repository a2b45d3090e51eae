import type { Plugin } from 'vite'

type Cut = readonly [file: RegExp, code: RegExp, replacement: string]

/** Parts of libraries that tree shaking keeps, although nothing here needs them. */
const CUTS: readonly Cut[] = [
  // The messages for arguments that only a bug here could pass. The checks stay.
  [/@(?:noble|msgpack)/, /(throw new \w*Error)\((?:[^;'`]|'[^']*'|`[^`]*`)*\);/g, '$1();'],
  // simple-peer's errors keep their codes.
  [/simple-peer.index\.js$/, /new Error\('[^']*'\)/g, 'new Error()'],
  // Async iteration over cursors.
  [/idb.build.index\.js$/, /^const advanceMethodProps[^]*(?=^export )/gm, ''],
  // The path and the query of the server's URL, which is always an origin.
  [/parseuri\.js$/, /^ +uri\.(?:pathNames|queryKey) = .*$/gm, ''],
  // The advice about version 2 servers.
  [/socket\.io-client.*socket\.js$/, /"It seems you are trying[^"]*"/g, ''],
]

/** A Vite plugin that applies `CUTS`. It fails the build if another version of a library no longer has one of these parts. */
export function trimLibraries(): Plugin {
  const applied = new Set<Cut>()
  return {
    name: 'trim-libraries',
    apply: 'build',
    enforce: 'pre',
    transform(source, id) {
      const cuts = CUTS.filter(([file, code]) => id.includes('node_modules') && file.test(id) && source.search(code) >= 0)
      for (const cut of cuts) applied.add(cut)
      return cuts.length === 0 ? null : cuts.reduce((rest, [, code, replacement]) => rest.replaceAll(code, replacement), source)
    },
    generateBundle() {
      for (const cut of CUTS) if (!applied.has(cut)) this.error(`No file that matches ${cut[0]} has ${cut[1]}`)
    },
  }
}
