/** How a tab describes its device in HELLO. */
import type { Hello } from '../wire/hello.ts'
import type { HostOptions } from './options.ts'

/**
 * A screen describes itself like a member in Node, so that leaders of older builds hand over to it too. As there,
 * `seen` then says whether it keeps the room, not whether it is visible.
 */
export function describeDevice({
  device,
  isSeen,
  screen,
  votes,
}: HostOptions): Required<Pick<Hello, 'device' | 'seen' | 'screen'>> {
  const state = screen?.()
  if (state === undefined) return { device, seen: isSeen?.(), screen: undefined }
  return { device: 'server', seen: votes && state === 'keeping', screen: true }
}
