import { expect, test } from 'vitest'
import { isOlderMember } from '../../client/tab/open-list.ts'
import { configurationOf, type RaftNode } from '../../shared/raft/node.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import { encodeHello } from '../../shared/wire/hello.ts'
import { HostFixture } from '../host/fixture.ts'

const hello = (...nodes: readonly NodeId[]): Uint8Array =>
  encodeHello({
    protocol: { min: 1, max: 1 },
    build: '0.1.0',
    cluster: null,
    tab: 'older',
    machine: 'm',
    person: { id: 'p', name: '' },
    votes: true,
    levels: { min: 1, max: 2 },
    hosted: nodes.map((node) => ({ node, incarnation: 1, nonce: 'x' })),
    late: false,
  })

const [ours] = new HostFixture('n1').host.hosted as readonly [RaftNode]

test('a tab of an older build is admitted only if it hosts a member of the list', () => {
  expect(isOlderMember(ours, hello('n9', 'n2'))).toBe(true)
  expect(isOlderMember(ours, hello('n9'))).toBe(false)
  expect(isOlderMember(ours, hello())).toBe(false)
  expect(isOlderMember(ours, new Uint8Array([1, 2, 3]))).toBe(false)
})

test('a tab without a log admits no tab of an older build', () => expect(isOlderMember(null, hello('n2'))).toBe(false))

test("an unproven tab is not admitted if the log says that its member's build can prove the secret", () => {
  const { voters, learners } = configurationOf(ours)
  const renewed = voters.map((member) => (member.node === 'n2' ? { ...member, levels: { min: 1, max: 3 } } : member))
  const configuration = { voters: renewed, learners }
  const node: RaftNode = { ...ours, configurations: [{ index: 1, configuration }] }
  expect(isOlderMember(node, hello('n2'))).toBe(false)
  expect(isOlderMember(node, hello('n3'))).toBe(true)
})
