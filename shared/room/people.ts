/** Reads from the connected tabs' HELLOs who is in a room, and what each of them shows. */
import { describeDevice } from '../host/device.ts'
import type { HostContext } from '../host/host-context.ts'
import type { Device } from '../wire/hello.ts'

/** Each person's presence as JSON, by id, this tab's user first. Of a person's tabs, a visible one counts. */
export function connectedPeople({ options, routes }: HostContext): ReadonlyMap<string, string> {
  const [me, own] = [options.person.id, options.shows?.() ?? '{}']
  const people = new Map<string, string>(isPerson(describeDevice(options).device, own) ? [[me, own]] : [])
  for (const { hello } of routes.peers) {
    const { person, seen, device, shows = '{}' } = hello
    if (isPerson(device, shows) && person.id !== me && (seen !== false || !people.has(person.id))) people.set(person.id, shows)
  }
  return people
}

/** Empty if the text is not JSON. */
export function parsePresence(shows = '{}'): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(shows)) as Readonly<Record<string, unknown>>
  } catch {
    return {}
  }
}

/** A server or screen without presence only stores the room, so it is not a person. */
const isPerson = (device: Device | undefined, shows: string): boolean => device !== 'server' || shows !== '{}'
