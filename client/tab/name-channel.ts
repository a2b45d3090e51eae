/** Tells the browser's other pages that its user has a new name. They would otherwise announce the old one (K23b). */
import { openBroadcast } from '../storage/open-broadcast.ts'

export class NameChannel {
  readonly #channel = openBroadcast('flotilla-name')

  /** `onName` gets the names that other pages post. */
  constructor(onName: (name: string) => void) {
    this.#channel?.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
      if (typeof data === 'string') onName(data)
    })
  }

  post(name: string): void {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel reaches its own origin only
    this.#channel?.postMessage(name)
  }
}
