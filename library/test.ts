/** `flotilla/test`: runs a room's commands and timers synchronously, without a network or storage. */
import type { UntypedRoomOptions } from './room/options.ts'
import { createTestRoom } from './room/test-room.ts'
import type { TestRoom, TestRoomOptions } from './room/test-types.ts'
import type { Command, RoomDefinition, RoomOptions } from './room/types.ts'

export type { TestCommands, TestRoom, TestRoomOptions } from './room/test-types.ts'

/**
 * Creates a room with the drafts, patches, size limits and errors of a real one, and a clock that the test controls.
 * Throws if the definition is invalid, or if `upgrade` fails.
 */
export function testRoom<
  State extends object,
  Commands extends Record<string, Command<State>>,
  Me extends object = object,
  Names extends PropertyKey = keyof Commands,
>(
  definition: RoomDefinition<State, Commands, Me, Names> & Pick<RoomOptions<State, Commands, Me, Names>, 'onRefused'>,
  options: TestRoomOptions<NoInfer<State>> = {},
): TestRoom<State, Commands, Me> {
  return createTestRoom(definition as unknown as UntypedRoomOptions, options) as unknown as TestRoom<
    State,
    Commands,
    Me
  >
}
