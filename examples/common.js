// What all examples show around their game: who is here, the user's name, the link with its QR code, and any problem with the room.

const HUES = ['Cobalt', 'Vermilion', 'Viridian', 'Ochre', 'Plum', 'Rose', 'Umber', 'Slate']
const BOAT = `<svg class="boat" viewBox="0 0 24 24" aria-hidden="true">
  <path d="M13 3.4c4 4 6.2 8.4 6.7 13.2H13z" /><path opacity=".55" d="M11 6.4v10.2H4.8C7.4 14 9.8 10.6 11 6.4z" />
  <path class="hull" d="M11.4 2h1.2v16.4h9l-2 4.1a2.6 2.6 0 0 1-2.4 1.5H6.8a2.6 2.6 0 0 1-2.4-1.5l-2-4.1h9z" /></svg>`
const HEADER = `<span id="count"></span><span id="boats"></span><button id="copy" class="primary" aria-live="polite">Copy link</button>
  <label>Your name <input id="name" maxlength="30" autocomplete="given-name" /></label>`
const NOTICE = `<div id="notice" hidden><p id="reason" role="alert"></p><button id="go-on"></button></div>`
const SIDEBAR = `<aside>
  <section>
    <h2>Who is here</h2>
    <ul id="people" aria-label="Who is here"></ul>
  </section>
  <section>
    <h2>Invite the others</h2>
    <svg id="qr" role="img" aria-label="QR code of the link" shape-rendering="crispEdges" hidden><path /></svg>
    <p id="qr-hint"></p>
    <label>Link <input id="link" readonly /></label>
  </section>
</aside>`
const OFFLINE = 'The server does not answer, so nobody can join. This page keeps trying.'
const REASONS = {
  anybody: 'Nobody who has this room is here. If nobody comes, ask whoever sent the link to open it.',
  keeper:
    'Waiting for the screen that keeps this room. If you go on from this browser’s copy, results may change when it returns.',
  state: 'Loading the room from the others.',
  server: 'Waiting for the server, which keeps this room. What you do now is sent once it answers.',
  unauthorized: 'Sign in to continue.',
  reload: 'Reload this page to continue.',
  storage: 'This browser cannot store the room. Free some space, then reload.',
}

export const $ = (id) => document.getElementById(id)

/** Creates an element. Strings among the children become text, never HTML. */
export function element(tag, properties = {}, ...children) {
  const node = document.createElement(tag)
  for (const [name, value] of Object.entries(properties)) {
    // Firefox has properties such as `ariaLabel` only since version 119.
    if (/^(aria|role$)/.test(name)) node.setAttribute(name.replace('aria', 'aria-').toLowerCase(), value)
    else node[name] = value
  }
  node.append(...children)
  return node
}

/** For a page that links to rooms. The HTML of a copied selection would have the links' targets, with their secrets. */
export function copyAsPlainText() {
  addEventListener('copy', (event) => {
    if (event.target.matches?.('input, textarea') || getSelection().type !== 'Range') return
    event.preventDefault()
    event.clipboardData.setData('text/plain', getSelection().toString())
  })
}

/** Sets the status line. Repeating a text does nothing, so that screen readers announce it once. */
export const say = (text) => setText($('status'), text)

function setText(node, text) {
  if (node.textContent !== text) node.textContent = text
}

const preferredHue = (id) => HUES[id.split('').reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % HUES.length]

/** Colours by id, distinct while there are enough. The ids are sorted, because each browser lists its own user first. */
export function huesOf(ids) {
  const sorted = [...new Set(ids)].toSorted((a, b) => (a < b ? -1 : 1))
  const free = new Set(HUES)
  const assigned = new Map()
  for (const id of sorted) if (free.delete(preferredHue(id))) assigned.set(id, preferredHue(id))
  const spare = [...free]
  for (const id of sorted) if (!assigned.has(id)) assigned.set(id, spare.shift() ?? preferredHue(id))
  return assigned
}

/** The colours of those who are here or awaited. `showRoom` updates them, so call it before subscribing. */
let hues = new Map()
const hueOf = (id) => hues.get(id) ?? preferredHue(id)

/** A person's colour as a CSS value, the same in every browser. */
export const colorOf = (id) => `var(--${hueOf(id).toLowerCase()})`

/** A person without a name is called by their colour. */
export const nameOf = ({ id, name }) => name || hueOf(id)

export const boatOf = (id) => element('span', { innerHTML: BOAT, style: `color: ${colorOf(id)}` })

/** Tells the user why `openRoom` failed. Throws the error again, so that the rest of the page's script does not run. */
export function explainFailure(error) {
  const isBadLink = error.code === 'link'
  document.querySelector('main').replaceChildren(document.querySelector('h1'), $('status'))
  say(
    isBadLink
      ? 'This link is incomplete. Ask for it again, and copy all of it.'
      : `The room did not open. ${error.message}`,
  )
  if (isBadLink) $('status').after(element('a', { href: '' }, 'Start a new room'))
  // Pasting the whole link changes only the fragment, which does not load the page again.
  addEventListener('hashchange', () => location.reload())
  throw error
}

/**
 * Adds the common parts to the page, and keeps them up to date. `name` is for a user who has not typed one in this
 * browser. `reasons` replaces texts of `REASONS`.
 */
export function showRoom(room, { name = '', reasons } = {}) {
  document.querySelector('header').insertAdjacentHTML('beforeend', HEADER)
  document.querySelector('header').classList.add('with-name')
  document.querySelector('main').insertAdjacentHTML('afterend', SIDEBAR)
  $('status').insertAdjacentHTML('afterend', NOTICE)
  editName(room, name)
  offerCopy(room.link, $('link'), $('copy'))
  void drawQrCode(room.link)
  // After goOn, both sides may agree on different things. So a person decides, never the page.
  $('go-on').addEventListener('click', () => room.goOn())

  room.subscribe(({ people, waiting, online }) => {
    hues = huesOf([...people, ...(waiting?.people ?? [])].map(({ id }) => id))
    $('name').placeholder = hueOf(room.me.id)
    $('count').textContent = people.length === 1 ? 'Only you' : `${people.length} here`
    $('boats').replaceChildren(...people.slice(0, 5).map(({ id }) => boatOf(id)))
    $('people').replaceChildren(
      ...people.map((one) => element('li', {}, boatOf(one.id), nameOf(one) + (one.isMe ? ' (you)' : ''))),
    )
    const notice = noticeFor(waiting, online, { ...REASONS, ...reasons })
    $('notice').hidden = notice === ''
    $('go-on').hidden = waiting?.for !== 'people'
    setText($('go-on'), waiting?.people?.length === 0 ? 'Go on from this copy' : 'Go on without those who left')
    setText($('reason'), notice)
  })
}

function noticeFor(waiting, online, reasons) {
  if (waiting === null) return online ? '' : OFFLINE
  if (online || ['server', 'unauthorized'].includes(waiting.for)) return reasonFor(waiting, reasons)
  // Without the server, the page cannot know whether anybody is here.
  return waiting.for === 'anybody' ? OFFLINE : `${OFFLINE} ${reasonFor(waiting, reasons)}`
}

function reasonFor(waiting, reasons) {
  if (waiting.for !== 'people') return reasons[waiting.for]
  if (waiting.people.length === 0) return reasons.keeper
  const names = new Intl.ListFormat('en').format(waiting.people.map(nameOf))
  return `Waiting for ${names}. If you go on while they are still playing, results may change when they return.`
}

function editName(room, name) {
  $('name').value = name
  // An older Firefox may insert the two halves of an emoji one after the other, and a room refuses half a character.
  const showName = () =>
    room.show({
      name: $('name')
        .value.replace(/\p{Surrogate}/gu, '')
        .trim(),
    })
  try {
    $('name').value = localStorage.getItem('flotilla-example-name') ?? name
    $('name').addEventListener('input', () => localStorage.setItem('flotilla-example-name', $('name').value))
  } catch {
    // The browser blocks site data, so the name lasts until the page closes.
  }
  $('name').addEventListener('input', showName)
  showName()
}

/** Shows a link in a read-only input, and lets the button copy it. */
export function offerCopy(link, input, button) {
  const label = button.textContent
  input.value = link
  input.addEventListener('focus', () => input.select())
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(link)
      button.textContent = 'Copied'
      setTimeout(() => (button.textContent = label), 2000)
    } catch {
      // Pages on plain http have no clipboard, so the user copies the selected link.
      input.focus()
    }
  })
}

async function drawQrCode(link) {
  // The build copies this file from the package qrcode-generator.
  const [{ default: qrcode }, target] = await Promise.all([import('./qrcode.js'), linkForPhones(link)])
  if (target === null) {
    $('qr-hint').textContent =
      'This link works only on this computer. Open it in a private window to be a second player.'
    return
  }
  $('qr-hint').textContent = 'Point a phone at this to join.'
  if (target !== link) {
    $('qr-hint').textContent += ' It must be in the same network, and may warn that it does not know this computer.'
  }
  const code = qrcode(0, 'M')
  code.addData(target)
  code.make()
  const size = code.getModuleCount()
  const modules = Array.from({ length: size * size }, (_, k) => [k % size, Math.floor(k / size)])
  const squares = modules.filter(([x, y]) => code.isDark(y, x)).map(([x, y]) => `M${x} ${y}h1v1h-1z`)
  $('qr').setAttribute('viewBox', `-4 -4 ${size + 8} ${size + 8}`)
  $('qr').firstChild.setAttribute('d', squares.join(''))
  $('qr').removeAttribute('hidden')
}

/** A phone cannot open localhost, so this asks the Flotilla server for its address in the network. Null if it has none. */
async function linkForPhones(link) {
  const isLocal = (url) => /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname)
  if (!isLocal(link)) return link
  try {
    const { addresses } = await (await fetch('../addresses')).json()
    const address = addresses.find((one) => !isLocal(one))
    return address === undefined ? null : new URL(link.slice(link.lastIndexOf('examples/')), address).href
  } catch {
    return null
  }
}
