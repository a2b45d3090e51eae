/** Builds `library/room.ts` to one file without dependencies, beside the page. */
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vite'
import { compressed } from './compressed.ts'
import { minifyBundle } from './minify/plugin.ts'
import { trimLibraries } from './minify/trim-libraries.ts'
import { simplePeer } from './simple-peer.ts'

const at = (file: string): string => fileURLToPath(new URL(`../library/${file}`, import.meta.url))

/** Imports of code that never runs in a room, but that tree shaking cannot remove. */
const UNUSED = [
  /^\.\/(?:trace-publisher|carets|election-stats|fault-switch)\.ts$/,
  /^\.\/(?:transports\/)?webtransport\.js$/,
  /^\.\/ExtensionCodec\.mjs$/,
]

/** socket.io's retries and outgoing listeners, and MessagePack's options. */
const UNUSED_METHODS = [
  ['_addToQueue', '_drainQueue', 'notifyOutgoingListeners'],
  ['encodeBigInt64', 'encodeExtension', 'countWithoutUndefined', 'writeF32'],
].flat()

/** What room.js shares with the app, the Vite plug-in and the signaling server. */
const INTERFACES = ['room/types.ts', 'room/devtools-hook.ts', 'vite/devtools.ts', '../shared/signaling.ts'].map(at)

export default defineConfig({
  root: 'library',
  base: './',
  publicDir: false,
  resolve: { alias: UNUSED.map((find) => ({ find, replacement: at('room/stubs.ts') })) },
  plugins: [simplePeer(), trimLibraries(), minifyBundle({ interfaces: INTERFACES, emptied: UNUSED_METHODS }), compressed()],
  worker: { format: 'es' },
  build: {
    outDir: '../dist',
    emptyOutDir: false,
    modulePreload: false,
    target: 'es2023',
    rolldownOptions: {
      input: at('room.ts'),
      preserveEntrySignatures: 'strict',
      checks: { bundlerTimings: false },
      output: { entryFileNames: 'room.js', codeSplitting: false },
    },
  },
})
