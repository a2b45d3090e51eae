/** What Share, Forget and the status line say about the server, in each state of its copy. */
import { expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { forgetWarning } from '../../client/ui/messages/forget.ts'
import { newerChangesText, waitsFor } from '../../client/ui/messages/recovery.ts'
import { whoCanRead } from '../../client/ui/messages/share.ts'
import type { Person, ServerCopy } from '../../client/view.ts'

const flag = { hue: 'plum', pattern: 'disc' } as const
const BEN: Person = { id: 'ben', name: 'Ben', flag }
const HOST: Person = { id: 'host', name: 'lists.example.org', flag, isServer: true }
const { server, serverCopy, general, front } = en
const status = (is: ServerCopy['is']): ServerCopy => ({ is, problem: null })

test('Share promises that no server reads the list only if the server keeps no lists and none has had this one', () => {
  expect(whoCanRead(undefined, null)).toBe(general.whoeverHasTheLink)
  for (const onServer of [status('off'), status('unreachable'), undefined]) {
    expect(whoCanRead(undefined, onServer)).toBe(`${server.link} ${serverCopy.unlessKept}`)
    expect(whoCanRead('former', onServer)).toBe(`${server.link} ${serverCopy.wasKept}`)
  }
  expect(whoCanRead('present', null)).toContain(serverCopy.wasKept)
  for (const is of ['coming', 'on', 'stuck', 'away', 'going'] as const) {
    expect(whoCanRead('present', status(is))).toBe(server.link)
  }
})

test('Share on the front page says that the operator can read a kept list', () => {
  expect(whoCanRead('present', undefined)).toContain(server.canRead)
})

test("Forget says whether the server's copy stays, and warns when the last known copy goes", () => {
  const kept = { others: [], onlyHere: false, serverCopy: 'present' } as const
  const last = `${serverCopy.removed} ${serverCopy.mayBeLast}`
  expect(forgetWarning(kept, 0)).toBe(`${serverCopy.removed} ${serverCopy.stays}`)
  expect(forgetWarning(kept, 2)).toContain(front.wouldBeLost(2))
  expect(forgetWarning(kept, 0, true)).toBe(`${last} ${serverCopy.unseenLost}`)
  expect(forgetWarning({ ...kept, serverCopy: 'former' }, 0)).toBe(last)
  expect(forgetWarning({ ...kept, others: [BEN] }, 0)).not.toContain(front.whileOpen)
  expect(forgetWarning({ ...kept, others: [BEN] }, 0, true)).toContain(serverCopy.unseenLost)
})

test('the status line never asks the user to open the list at the same time as the server', () => {
  expect(newerChangesText([HOST])).toBe(serverCopy.notConnected)
  expect(newerChangesText([HOST, BEN])).toBe(newerChangesText([BEN]))
})

test('pending edits wait for "the server", not for its host name', () => {
  expect([waitsFor([HOST]), waitsFor([HOST], 2)]).toEqual(['waits for the server', '2 wait for the server'])
})

test('Share says that the server cannot read an encrypted list, unless a server has had its link', () => {
  const [secret, known] = [{ isEncrypted: true }, { isEncrypted: true, isLinkKnown: true }]
  expect(whoCanRead('present', undefined, secret)).toContain(server.cannotRead)
  expect(whoCanRead('present', undefined, known)).toContain(server.linkKnown)
  expect(whoCanRead('former', status('off'), secret)).toContain(serverCopy.unlessKept)
  expect(whoCanRead('former', status('off'), known)).toContain(serverCopy.wasKept)
})
