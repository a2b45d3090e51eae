/** Builds `library/room.ts` to one file without dependencies, beside the page, and adds the examples. */
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vite'
import { browserTargets } from '../shared/browsers.ts'
import { compressed } from './compressed.ts'
import { examples } from './examples.ts'
import { simplePeer } from './simple-peer.ts'
import { swcMinify } from './swc-minify.ts'
import { withoutWebTransport } from './without-web-transport.ts'

const at = (file: string): string => fileURLToPath(new URL(`../library/${file}`, import.meta.url))

/*
 * room.js runs in other people's pages, where a classic script's `const history` or `class Map` hides the browser's
 * global from every module. So neither Flotilla nor its dependencies read a global by its bare name there. A test
 * reports any web API that these lists lack.
 */
const names = (text: string): readonly string[] => text.trim().split(/\s+/)
/** Read once, which also lets the minifier shorten them. */
const BUILT_INS = names(`
  Array ArrayBuffer BigInt Boolean DataView Error Float64Array Function Int8Array Int16Array Int32Array JSON Map Math Number Object Promise Proxy RangeError
  Reflect RegExp Set String Symbol TypeError Uint8Array Uint16Array Uint32Array WeakMap WeakSet decodeURIComponent encodeURIComponent
  isFinite isNaN parseInt`)
/** Read at each use, because some throw if the page may not store, and fake timers and polyfills replace others. */
const WEB_APIS = names(`
  AbortController AbortSignal BroadcastChannel CSSStyleSheet DOMException Date File FileReader IDBCursor IDBDatabase IDBIndex
  IDBKeyRange IDBObjectStore IDBRequest IDBTransaction MessageChannel Notification RTCPeerConnection Response
  TextDecoder TextEncoder
  TransformStream WebSocket XMLHttpRequest atob attachEvent btoa clearInterval clearTimeout console crypto
  frameElement history indexedDB localStorage navigator queueMicrotask sessionStorage setInterval setTimeout
  structuredClone`)
/** The exports of `page-globals.ts`. */
const RECOVERED = names('Blob Event URL Worker addEventListener performance removeEventListener')

/** The name begins with `room.js`, so `attachSignaling` serves it. */
const LICENSES = 'room.js.licenses.txt'

export default defineConfig({
  root: 'library',
  base: './',
  publicDir: false,
  plugins: [simplePeer(), withoutWebTransport(), swcMinify(), examples(), compressed()],
  define: { self: 'globalThis', ...Object.fromEntries(WEB_APIS.map((name) => [name, `globalThis.${name}`])) },
  worker: { format: 'es' },
  build: {
    outDir: '../dist',
    emptyOutDir: false,
    modulePreload: false,
    sourcemap: true,
    // One file by design, so Vite's advice to split it cannot be taken. A test has its budget.
    chunkSizeWarningLimit: Infinity,
    license: { fileName: LICENSES },
    target: browserTargets,
    rolldownOptions: {
      input: at('room.ts'),
      preserveEntrySignatures: 'strict',
      checks: { bundlerTimings: false },
      transform: { inject: Object.fromEntries(RECOVERED.map((name) => [name, [at('room/page-globals.ts'), name]])) },
      output: {
        postBanner: `/*! Flotilla (MIT). Licence notices, also of the bundled packages: ${LICENSES} */`,
        entryFileNames: 'room.js',
        codeSplitting: false,
        intro: `const { ${BUILT_INS.join()} } = globalThis;`,
      },
    },
  },
})
