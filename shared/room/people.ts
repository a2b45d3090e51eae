/** Reads from the connected tabs' HELLOs who is in a room, and each person's presence. */
import { describeDevice } from '../host/device.ts'
import type { HostContext } from '../host/host-context.ts'
import { personIdOf, type Device, type Hello } from '../wire/hello.ts'

/** Each person's presence as JSON, by id, this tab's user first. Of a person's tabs, a visible one counts. */
export function connectedPeople({ options, routes }: HostContext): ReadonlyMap<string, string> {
  const [me, own] = [options.personId ?? options.person.id, options.presence?.() ?? '{}']
  const people = new Map<string, string>(isPerson(describeDevice(options).device, own) ? [[me, own]] : [])
  for (const { hello } of routes.peers) {
    const id = personIdOf(hello)
    if (isPersonsTab(hello) && id !== me && (hello.seen !== false || !people.has(id))) people.set(id, presenceIn(hello))
  }
  return people
}

export const isPersonsTab = (hello: Hello): boolean => isPerson(hello.device, presenceIn(hello))

/** The presence of a tab's user, as JSON. */
export const presenceIn = (hello: Hello): string => hello.shows ?? '{}'

/** Empty if the text is not JSON. */
export function parsePresence(presence: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(presence)) as Readonly<Record<string, unknown>>
  } catch {
    return {}
  }
}

/** A server or screen without presence only stores the room, so it is not a person. */
const isPerson = (device: Device | undefined, presence: string): boolean => device !== 'server' || presence !== '{}'
