/** Makes the browser ask before the page is left. */

export class LeaveGuard {
  #isOn = false

  get isOn(): boolean {
    return this.#isOn
  }

  /** Listens only while it is on, because the listener keeps a page out of Firefox's back/forward cache. */
  set isOn(isOn: boolean) {
    if (isOn === this.#isOn) return
    this.#isOn = isOn
    if (isOn) addEventListener('beforeunload', this.#ask)
    else removeEventListener('beforeunload', this.#ask)
  }

  readonly #ask = (event: Event): void => {
    event.preventDefault()
    // Chromium before 119 ignores `preventDefault` here.
    Reflect.set(event, 'returnValue', true)
  }
}
