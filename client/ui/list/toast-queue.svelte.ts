/**
 * The toasts of a list's page, whether they come from the view or from the page itself. The newest one is shown, and
 * replaces the one before it. Only a warning of possibly lost edits waits, and returns afterwards.
 */
import type { Toast, ToastId } from '../../view.ts'

export interface ToastButton {
  readonly label: string
  readonly act: () => void
}

interface LocalToast {
  readonly is: 'local'
  readonly text: string
  readonly buttons: readonly ToastButton[]
}

export class ToastQueue {
  /** Oldest first. A toast of the view stays here until the view drops it. */
  #toasts = $state.raw<readonly (Toast | LocalToast)[]>([])
  readonly #dismiss: (id: ToastId) => void

  constructor(dismiss: (id: ToastId) => void) {
    this.#dismiss = dismiss
  }

  get shown(): Toast | LocalToast | null {
    return this.#toasts.at(-1) ?? null
  }

  /** Call with the toasts of each view. Returns the toast that has appeared, if any. */
  receive(toasts: readonly Toast[]): Toast | null {
    const newest = toasts.at(-1)
    if (newest === this.#fromView) return null
    this.#toasts = newest === undefined ? this.#toasts.filter(({ is }) => is === 'local') : [newest]
    return newest ?? null
  }

  add(toast: LocalToast): void {
    const older = this.#fromView
    this.#toasts = older === undefined ? [toast] : [older, toast]
    if (older !== undefined && older.is !== 'outcome-unknown') this.end(older)
  }

  end(toast: Toast | LocalToast): void {
    if (toast.is === 'local') this.endLocal()
    else this.#dismiss(toast.id)
  }

  endLocal(): void {
    this.#toasts = this.#toasts.filter(({ is }) => is !== 'local')
  }

  get #fromView(): Toast | undefined {
    return this.#toasts.find((toast) => toast.is !== 'local')
  }
}
