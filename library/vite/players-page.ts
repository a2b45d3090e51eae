/** The page that shows an app in several frames, each as another person in the same room. */

const STYLE = `
  :root { color-scheme: light dark; font: 14px system-ui, sans-serif }
  body { margin: 0; min-height: 100vh; display: flex; flex-direction: column; background: #e6ebef }
  @media (prefers-color-scheme: dark) { body { background: #14191e } }
  header { display: flex; align-items: center; gap: 8px; padding: 8px 12px }
  h1, h2 { flex: 1; margin: 0; font-size: inherit }
  main { flex: 1; display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 320px), 1fr)); gap: 8px; padding: 0 8px 8px }
  section { display: flex; flex-direction: column; min-height: 420px; overflow: hidden; border: 1px solid #8886; border-radius: 8px; background: Canvas }
  section header { border-bottom: 1px solid #8886 }
  section p { margin: auto; padding: 16px }
  iframe { flex: 1; width: 100%; border: 0; background: white }
  button { font: inherit }`

export function playersPage(players: readonly string[]): string {
  const names = JSON.stringify(players).replaceAll('<', '\\u003c')
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>Players</title>
<link rel="icon" href="data:," />
<style>${STYLE}</style>
<header><h1>Each frame is another person</h1><a href="">New room</a></header>
<main></main>
<template><section><header><h2></h2><button>Open</button></header><p>Open a room in the first frame, and this player joins it. To start on another page, add <code>?page=play</code> or <code>#/board</code> to the address.</p></section></template>
<script type="module">(${String(showPlayers)})(${names})</script>
</html>`
}

/**
 * Runs in the browser from its source text, so it must use nothing else of this module. `?page=` names another page of
 * the app.
 */
function showPlayers(names: readonly string[]): void {
  /** A secret, alone or in a hash router's route. */
  const ROOM = /[#/][\w-]{21}[AQgw](?:[/?#]|$)/
  const root = new URL('..', location.href)
  const asked = new URL(new URLSearchParams(location.search).get('page') ?? '', root)
  const page = asked.origin === root.origin ? asked : root
  const toggles = names.map((name) => {
    // The template is part of the page above.
    const section = document.querySelector('template')!.content.firstElementChild!.cloneNode(true) as HTMLElement
    const [button, note, frame] = [
      section.querySelector('button')!,
      section.querySelector('p')!,
      document.createElement('iframe'),
    ]
    section.querySelector('h2')!.textContent = frame.title = name
    section.setAttribute('aria-label', name)
    frame.dataset['flotillaAs'] = name
    const setOpen = (isOpen: boolean): void => {
      if (isOpen === frame.isConnected) return
      const url = new URL(page)
      url.searchParams.set('as', name)
      url.hash = location.hash || page.hash
      button.textContent = isOpen ? 'Close' : 'Open'
      note.textContent = `${name} has closed the tab.`
      if (isOpen) note.replaceWith(Object.assign(frame, { src: url.href }))
      else frame.replaceWith(note)
    }
    button.addEventListener('click', () => setOpen(!frame.isConnected))
    document.querySelector('main')!.append(section)
    return setOpen
  })
  addEventListener('hashchange', () => location.reload())
  if (ROOM.test(location.hash)) return toggles.forEach((setOpen) => setOpen(true))
  toggles[0]!(true)
  // The app writes its new room into the address with `replaceState`, which fires no event.
  const timer = setInterval(() => {
    const { hash = '', pathname = '' } = document.querySelector('iframe')?.contentDocument?.location ?? {}
    if (!ROOM.test(hash)) return
    clearInterval(timer)
    const address = new URL(hash, location.href)
    // `page` is where New room starts.
    if (pathname !== page.pathname || location.hash !== '') {
      address.searchParams.set('page', pathname + page.search + (location.hash || page.hash))
    }
    page.pathname = pathname
    history.replaceState(null, '', address)
    toggles.forEach((setOpen) => setOpen(true))
  }, 50)
}
