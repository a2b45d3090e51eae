/** A tab's place in a list, for a reload or Back (K71). The browser cannot restore it, because the rows come late. */
import { placeKey } from '../../storage/frames.ts'
import { keyOf, parseJson, read, write } from '../../storage/web-storage.ts'
import { currentFragment } from '../../tab/print-address.ts'
import { firstRowPlace, listElement, scrollToPlace, type RowPlace } from '../rows/place.ts'
import type { Controls } from './controls.svelte.ts'

export interface StoredPlace extends RowPlace {
  /** The row's position among the visible ones. The row that has it stands in for one that is gone. */
  readonly position: number
}

export class LastPlace {
  readonly #fragment: string
  readonly #key: string
  readonly #controls: Controls
  #place: StoredPlace | null

  constructor(secret: string, controls: Controls) {
    this.#fragment = `#${secret}`
    this.#key = placeKey(keyOf(this.#fragment))
    this.#controls = controls
    const stored = parseJson(read('sessionStorage', this.#key)) as StoredPlace | null
    this.#place = typeof stored?.top === 'number' ? stored : null
  }

  /** Call before the rows are rendered. Returns the function that scrolls to the place after that. */
  restore(): (() => void) | null {
    const [place, controls] = [this.#place, this.#controls]
    // The user may have scrolled or begun to edit while the list was copied.
    if (place === null || window.scrollY > 0 || controls.editing !== null) return null
    const { visible } = controls
    const id = controls.positionOf(place.id) >= 0 ? place.id : (visible[place.position] ?? visible.at(-1))?.id
    if (id === undefined) return null
    // The current row is rendered wherever it is, and Tab leads to it.
    controls.current = id
    return () => scrollToPlace({ id, top: place.top })
  }

  measure(): void {
    const rows = listElement()
    // On Back, the browser scrolls for the next address while this list is still shown.
    const isLeft = !currentFragment().startsWith(this.#fragment)
    // A phone's cluster panel hides the list, and a search ends with the page.
    if (isLeft || rows === null || rows.offsetParent === null || this.#controls.search !== null) return
    const place = window.scrollY > 0 ? firstRowPlace(rows) : null
    if (place === null && window.scrollY > 0) return
    this.#place = place && { ...place, position: this.#controls.positionOf(place.id) }
  }

  /** Returns null at the top of the list. */
  store(): StoredPlace | null {
    this.measure()
    write('sessionStorage', this.#key, this.#place && JSON.stringify(this.#place))
    return this.#place
  }
}
