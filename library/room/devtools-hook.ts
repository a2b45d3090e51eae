/**
 * The hook through which `flotilla/vite` observes rooms in development, so that `room.js` need not contain that code.
 */
import type { unpack } from '../../shared/wire/msgpack.ts'
import type { RoomClientApi } from './view.ts'

export type ArgumentDecoder = typeof unpack

export interface Devtools {
  /** True while Vite applies a hot update, and shortly afterwards. */
  readonly isUpdating: boolean
  /** Called before `openRoom` resolves, with the option `start` and the room's state. */
  opened(start: object, state: object): void
  /** Called after each change of a member. `me` is its person id, and `unpack` decodes the arguments in its history. */
  changed(client: RoomClientApi, me: string, unpack: ArgumentDecoder): void
}

export type DevtoolsGlobal = typeof globalThis & { flotillaDevtools?: Devtools }

export const devtools = (): Devtools | undefined => (globalThis as DevtoolsGlobal).flotillaDevtools
