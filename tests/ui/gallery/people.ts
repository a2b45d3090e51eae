/** The users and tabs of the gallery's sample lists. */
import type { ClusterView, Flag, Person, Tab } from '../../../client/view.ts'

function person(id: string, name: string, hue: Flag['hue'], pattern: Flag['pattern']): Person {
  return { id, name, flag: { hue, pattern } }
}

export const ANA = person('ana', 'Ana', 'cobalt', 'halves')
export const BEN = person('ben', 'Ben', 'vermilion', 'diamond')
export const CHI = person('chi', 'Chi', 'viridian', 'cross')
export const DOV = person('dov', 'Dov', 'ochre', 'slash')
export const ROSE = person('rose', 'Rose', 'rose', 'bars')
const OWNERS = [ANA, ANA, BEN, CHI, DOV]

export function tab(id: string, of: Person, more: Partial<Tab> = {}): Tab {
  return {
    id,
    code: id.slice(0, 4),
    person: of,
    device: null,
    me: false,
    mine: of === ANA,
    lastHere: null,
    way: 'straight',
    role: 'follower',
    voter: true,
    reach: 'up',
    term: 7,
    log: { lastIndex: 55, commitIndex: 53 },
    ...more,
  }
}

/** Five tabs: the first is this one, and Ben's leads. The last `lost` of them are not connected. */
export function clusterOfFive(lost = 0): ClusterView {
  const tabs = OWNERS.map((of, i) => {
    const away = i >= OWNERS.length - lost
    return tab(`${'abcde'[i]}3f9q`, of, {
      me: i === 0,
      device: i === 1 ? 'phone' : null,
      role: i === 2 && lost < 3 ? 'leader' : 'follower',
      reach: away ? 'lost' : 'up',
      ...(away ? { term: null, log: null } : {}),
    })
  })
  return {
    tabs,
    inTouch: tabs.length - lost,
    leader: lost < 3 ? tabs[2]!.id : null,
    sending: 0,
    health: lost < 3 ? 'healthy' : 'no-majority',
  }
}

export function clusterOfOne(): ClusterView {
  return {
    tabs: [tab('a3f9q', ANA, { me: true, role: 'leader' })],
    inTouch: 1,
    leader: 'a3f9q',
    sending: 0,
    health: 'alone',
  }
}
