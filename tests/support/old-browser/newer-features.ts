/**
 * The JavaScript and DOM features that Safari 16.4, Chrome 111 or Firefox 115 lacks, and scripts that remove them from
 * a current Chromium. Syntax, CSS and new options of old functions cannot be removed: only a real old browser finds those.
 */

/** For each object, by its path from the global object, the properties that at least one of those browsers lacks. */
const NEWER_FEATURES: Readonly<Record<string, string>> = {
  // The language
  Array: 'fromAsync',
  'ArrayBuffer.prototype': 'detached maxByteLength resizable resize transfer transferToFixedLength',
  Atomics: 'pause waitAsync',
  'DataView.prototype': 'getFloat16 setFloat16',
  'Date.prototype': 'toTemporalInstant',
  Error: 'captureStackTrace isError',
  Intl: 'DurationFormat Segmenter',
  'Intl.Locale.prototype': `firstDayOfWeek getCalendars getCollations getHourCycles getNumberingSystems getTextInfo
    getTimeZones getWeekInfo textInfo weekInfo`,
  'Intl.NumberFormat.prototype': 'formatRange formatRangeToParts',
  'Intl.PluralRules.prototype': 'selectRange',
  'Iterator.prototype': 'drop every filter find flatMap forEach map reduce some take toArray',
  JSON: 'isRawJSON rawJSON',
  Map: 'groupBy',
  'Map.prototype': 'getOrInsert getOrInsertComputed',
  Math: 'f16round sumPrecise',
  Object: 'groupBy',
  Promise: 'try withResolvers',
  RegExp: 'escape',
  'RegExp.prototype': 'unicodeSets',
  'Set.prototype': 'difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union',
  'String.prototype': 'isWellFormed toWellFormed',
  Uint8Array: 'fromBase64 fromHex',
  'Uint8Array.prototype': 'setFromBase64 setFromHex toBase64 toHex',
  'WeakMap.prototype': 'getOrInsert getOrInsertComputed',

  // Addresses, requests, streams and storage
  AbortSignal: 'any',
  'Blob.prototype': 'bytes',
  'FileSystemFileHandle.prototype': 'createWritable',
  'IDBIndex.prototype': 'getAllRecords',
  'IDBObjectStore.prototype': 'getAllRecords',
  'IDBFactory.prototype': 'databases',
  'IDBTransaction.prototype': 'durability',
  'PushMessageData.prototype': 'bytes',
  ReadableStream: 'from',
  'ReadableStream.prototype': 'values',
  'Request.prototype': 'body bytes',
  Response: 'json',
  'Response.prototype': 'bytes',
  'StorageManager.prototype': 'estimate',
  URL: 'canParse parse',
  'URLSearchParams.prototype': 'size',

  // The document
  CSS: 'highlights registerProperty',
  Document: 'parseHTML parseHTMLUnsafe',
  'Document.prototype': 'ariaNotify caretPositionFromPoint caretRangeFromPoint moveBefore startViewTransition',
  'Element.prototype': `ariaNotify checkVisibility computedStyleMap currentCSSZoom getHTML moveBefore
    scrollIntoViewIfNeeded setHTML setHTMLUnsafe startViewTransition
    role ariaActiveDescendantElement ariaAtomic ariaAutoComplete ariaBusy ariaChecked ariaColCount ariaColIndex
    ariaColSpan ariaControlsElements ariaCurrent ariaDescribedByElements ariaDescription ariaDisabled ariaExpanded
    ariaHasPopup ariaHidden ariaInvalid ariaKeyShortcuts ariaLabel ariaLabelledByElements ariaLevel ariaLive ariaModal
    ariaMultiLine ariaMultiSelectable ariaOrientation ariaPlaceholder ariaPosInSet ariaPressed ariaReadOnly ariaRequired
    ariaRoleDescription ariaRowCount ariaRowIndex ariaRowSpan ariaSelected ariaSetSize ariaSort ariaValueMax
    ariaValueMin ariaValueNow ariaValueText`,
  'HTMLButtonElement.prototype': 'command commandForElement popoverTargetAction popoverTargetElement',
  'HTMLDialogElement.prototype': 'closedBy requestClose',
  'HTMLElement.prototype': 'attributeStyleMap hidePopover onbeforetoggle onscrollend popover showPopover togglePopover',
  'HTMLInputElement.prototype': 'popoverTargetAction popoverTargetElement',
  'HTMLSelectElement.prototype': 'showPicker',
  'PointerEvent.prototype': 'getCoalescedEvents getPredictedEvents',
  'Selection.prototype': 'direction getComposedRanges',

  // The device
  'Clipboard.prototype': 'read readText write',
  'Navigator.prototype': `canShare clearAppBadge connection deviceMemory getBattery keyboard scheduling setAppBadge share
    storageBuckets userActivation userAgentData vibrate virtualKeyboard wakeLock`,
  'RTCDtlsTransport.prototype': 'iceTransport',
  'ServiceWorkerRegistration.prototype': 'periodicSync sync',

  // Last, because the paths above need some of these.
  globalThis: `AsyncDisposableStack ClipboardItem CloseWatcher CommandEvent DisposableStack Float16Array Highlight
    Iterator Observable ReadableStreamBYOBReader Sanitizer SuppressedError TaskController Temporal ToggleEvent URLPattern
    WebSocketStream WebTransport cancelIdleCallback cookieStore fetchLater navigation onscrollend requestIdleCallback
    scheduler showDirectoryPicker showOpenFilePicker showSaveFilePicker`,
}

/** Each feature as a path from the global object, such as `URL.canParse`. */
export const FEATURE_PATHS: readonly string[] = Object.entries(NEWER_FEATURES).flatMap(([owner, names]) =>
  names.split(/\s+/).map((name) => `${owner}.${name}`),
)

/** Must run before a worker's own code. */
export const WORKER_PRELUDE = `(${String(removeFeatures)})(${JSON.stringify(FEATURE_PATHS)});`

/** Must run before a page's own scripts. */
export const PAGE_PRELUDE = `${WORKER_PRELUDE}(${String(removePopoverSupport)})();`

/** Runs in a page. Returns those of `paths` that exist there. */
export function presentFeatures(paths: readonly string[]): readonly string[] {
  return paths.filter((path) => {
    const names = path.split('.')
    const name = names.pop()!
    const owner = names.reduce<object | undefined>((parent, key) => parent && Reflect.get(parent, key), window)
    return owner !== undefined && name in owner
  })
}

function removeFeatures(paths: readonly string[]): void {
  for (const path of paths) {
    const names = path.split('.')
    const name = names.pop()!
    const owner = names.reduce<object | undefined>((parent, key) => parent && Reflect.get(parent, key), globalThis)
    // In a worker, some globals belong to a prototype of the global object.
    for (let holder = owner ?? null; holder !== null; holder = Reflect.getPrototypeOf(holder)) {
      Reflect.deleteProperty(holder, name)
    }
  }
  Reflect.deleteProperty(ReadableStream.prototype, Symbol.asyncIterator)
}

/** Makes `:popover-open` an invalid selector, and undoes the browser's styles for `[popover]`. */
function removePopoverSupport(): void {
  const methods = [
    [Element.prototype, ['closest', 'matches', 'querySelector', 'querySelectorAll']],
    [Document.prototype, ['querySelector', 'querySelectorAll']],
  ] as const
  for (const [prototype, names] of methods) {
    for (const name of names) {
      const native = Reflect.get(prototype, name) as (this: Node, selector: string) => unknown
      Reflect.set(prototype, name, function (this: Node, selector: string) {
        // With a backslash it is part of a class name, as in the polyfill.
        if (/(?<!\\):popover-open/.test(selector)) throw new DOMException(`Invalid selector ${selector}`, 'SyntaxError')
        return native.call(this, selector)
      })
    }
  }
  // A constructed sheet passes the page's Content Security Policy. In this sublayer it loses against the page's styles
  // and the polyfill's, as the browser's own styles do.
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(`@layer popover-polyfill.browser { [popover] {
    display: block; position: static; inset: auto; width: auto; height: auto; margin: 0; border: 0; padding: 0;
    overflow: visible; color: inherit; background: none;
  } }`)
  document.adoptedStyleSheets.push(sheet)
}
