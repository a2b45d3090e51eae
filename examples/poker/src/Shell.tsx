/**
 * The parts around the game, which any room can use: the user's name, the link with its QR code, and any problem with
 * the room.
 */
import createQrCode from 'qrcode-generator'
import { useMemo, useState } from 'react'
import { nameOf, room, setName, useRoom } from './room.ts'

const REASONS = {
  anybody: 'Nobody who has this room is here. If nobody comes, ask whoever sent the link to open it.',
  state: 'Loading the room from the others.',
  unauthorized: 'Sign in to continue.',
  reload: 'Reload this page to continue.',
  storage: 'This browser cannot store the room. Free some space, then reload.',
}

export function Header() {
  const { people, me, link } = useRoom()
  const [isCopied, setCopied] = useState(false)
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(link)
      setCopied(true)
      setTimeout(() => setCopied(false), 2000)
    } catch {
      // Pages on plain http have no clipboard, so the user copies the selected link.
      document.getElementById('link')?.focus()
    }
  }
  return (
    <header>
      <strong>Planning poker</strong>
      <small>{people.length === 1 ? 'Only you' : `${people.length} here`}</small>
      <button className="primary" aria-live="polite" onClick={() => void copy()}>
        {isCopied ? 'Copied' : 'Copy link'}
      </button>
      <label>
        Your name{' '}
        <input
          defaultValue={me.name}
          maxLength={30}
          autoComplete="given-name"
          onChange={({ target }) => setName(target.value)}
        />
      </label>
    </header>
  )
}

export function Offline() {
  if (useRoom().online) return null
  return (
    <div className="notice" role="alert">
      The server does not answer, so nobody can join. This page keeps trying.
    </div>
  )
}

export function Waiting() {
  const { waiting, online } = useRoom()
  // Without the server, the page cannot know whether anybody is here.
  if (waiting === null || (waiting.for === 'anybody' && !online)) return null
  return (
    <div className="notice" role="alert">
      {waiting.for === 'people' ? (
        <>
          <p>
            Waiting for {waiting.people.map(nameOf).join(', ') || 'the others'}. If you go on while they are still
            playing, results may change when they return.
          </p>
          {/* After goOn, both sides may agree on different things. So a person decides, never the page. */}
          <button onClick={() => void room.goOn()}>Go on without those who left</button>
        </>
      ) : (
        <p>{REASONS[waiting.for]}</p>
      )}
    </div>
  )
}

export function Sidebar() {
  const { link } = useRoom()
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)
  return (
    <aside>
      <section>
        <h2>Invite the others</h2>
        {!isLocal && <QrCode text={link} />}
        <p>
          {isLocal
            ? 'This link works only on this computer. Open it in a private window to be a second player.'
            : 'Point a phone at this to join.'}
        </p>
        <label>
          Link <input id="link" readOnly value={link} onFocus={({ target }) => target.select()} />
        </label>
      </section>
    </aside>
  )
}

function QrCode({ text }: { text: string }) {
  const { size, path } = useMemo(() => {
    const code = createQrCode(0, 'M')
    code.addData(text)
    code.make()
    const size = code.getModuleCount()
    const modules = Array.from({ length: size * size }, (_, k) => [k % size, Math.floor(k / size)] as const)
    return { size, path: modules.map(([x, y]) => (code.isDark(y, x) ? `M${x} ${y}h1v1h-1z` : '')).join('') }
  }, [text])
  return (
    <svg
      id="qr"
      role="img"
      aria-label="QR code of the link"
      viewBox={`-4 -4 ${size + 8} ${size + 8}`}
      shapeRendering="crispEdges"
    >
      <path d={path} />
    </svg>
  )
}
