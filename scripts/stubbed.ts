import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'

const STUBS = fileURLToPath(new URL('../library/room/stubs.ts', import.meta.url))
/** socket.io's WebTransport and MessagePack's extensions. */
const NEVER_USED = [/^\.\/(?:transports\/)?webtransport\.js$/, /^\.\/ExtensionCodec\.mjs$/]

/**
 * A Vite plugin that replaces the imports of code that never runs, but that tree shaking cannot remove. `unused` names
 * further imports for this build.
 */
export function stubbed(...unused: readonly RegExp[]): Plugin {
  const alias = [...NEVER_USED, ...unused].map((find) => ({ find, replacement: STUBS }))
  return { name: 'stubbed', apply: 'build', config: () => ({ resolve: { alias } }) }
}
