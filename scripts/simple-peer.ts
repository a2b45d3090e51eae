import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

/**
 * Minimal stand-ins for simple-peer 9.11.1's dependencies. They suffice because frames are read without its stream
 * (`client/network/webrtc-channel.ts`).
 */
const PARTS: Readonly<Record<string, string>> = {
  'get-browser-rtc': 'export default () => (globalThis.RTCPeerConnection ? globalThis : null)',
  'err-code':
    'export default (error, code) => Object.defineProperty(error, "code", { value: code, configurable: true })',
  'queue-microtask': 'export default (task) => queueMicrotask(task)',
  buffer: 'export const Buffer = { from: (bytes) => new Uint8Array(bytes) }',
  randombytes: `
    export default (count) => {
      const bytes = crypto.getRandomValues(new Uint8Array(count))
      return { toString: () => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('') }
    }`,
  // The events of a stream that has ended both ways.
  'readable-stream': `
    class Duplex {
      _readableState = { ended: true }
      _writableState = { finished: true }
      _listeners = []
      on(event, listener, isOnce = false) {
        this._listeners.push({ event, listener, isOnce })
        return this
      }
      once(event, listener) {
        return this.on(event, listener, true)
      }
      removeListener(event, listener) {
        this._listeners = this._listeners.filter((one) => one.event !== event || one.listener !== listener)
        return this
      }
      emit(event, ...values) {
        const called = this._listeners.filter((one) => one.event === event)
        this._listeners = this._listeners.filter((one) => !(one.isOnce && called.includes(one)))
        for (const { listener } of called) listener.apply(this, values)
        return called.length > 0
      }
    }
    export default { Duplex }`,
}

/** Methods that nothing here needs. They are emptied and not removed, because other methods call some of them. */
const UNUSED_METHODS = [
  // Audio and video.
  [
    'addTransceiver',
    'addStream',
    'addTrack',
    'replaceTrack',
    'removeTrack',
    'removeStream',
    '_requestMissingTransceivers',
    '_onTrack',
  ],
  // The stream.
  ['_write', '_onFinish', '_onInterval', '_onChannelMessage', '_onChannelBufferedAmountLow'],
  // The `connect` event and the addresses. The data channel's own `open` event is used instead.
  ['_maybeReady', 'getStats'],
  ['_debug'],
].flat()

/** Fails the build if another version of simple-peer lacks one of the methods. */
function withoutUnusedCode(source: string): string {
  const emptied = UNUSED_METHODS.reduce((code, name) => {
    const method = new RegExp(`^  ${name} \\(.*\\) \\{$[^]*?^  \\}$`, 'm')
    if (!method.test(code)) throw new Error(`simple-peer has no method ${name}`)
    return code.replace(method, `  ${name} () {}`)
  }, source)
  return emptied.replaceAll(/^ +this\._debug\(.*\)$/gm, '')
}

/** Rewrites simple-peer's CommonJS as an ES module, which needs no interop code. */
function asModule(source: string): string {
  return source
    .replace(/^const debug = .*$/m, '')
    .replaceAll(/^const (.+) = require\(('.+')\).*$/gm, 'import $1 from $2')
    .replace('module.exports =', 'export default')
}

const MAIN_FILE = /simple-peer.index\.js$/
const PREFIX = '\0simple-peer/'

/**
 * A Vite plugin that shrinks simple-peer: it replaces Node's streams, buffers and debug output, and empties unused
 * methods.
 */
export function simplePeer(): Plugin {
  const parts: Pick<Plugin, 'name' | 'resolveId' | 'load'> = {
    name: 'simple-peer',
    resolveId: {
      order: 'pre',
      handler: (source, importer) => (source in PARTS && MAIN_FILE.test(importer ?? '') ? `${PREFIX}${source}` : null),
    },
    // Not a `transform`, so that the source map shows the code that runs.
    load(id) {
      if (id.startsWith(PREFIX)) return PARTS[id.slice(PREFIX.length)]
      return MAIN_FILE.test(id) ? asModule(withoutUnusedCode(readFileSync(id, 'utf8'))) : null
    },
  }
  // The development server bundles packages by itself.
  return { ...parts, enforce: 'pre', config: () => ({ optimizeDeps: { rolldownOptions: { plugins: [parts] } } }) }
}
