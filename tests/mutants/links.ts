/** Mutants for bugs in the links between tabs, and in relays. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const carriers = inFile('peerRelay')
const direct = inFile('directConnection')
const line = inFile('link')
const link = inFile('linkLiveness')
const pair = inFile('peer')
const proof = inFile('tabId')
const relayDelay = inFile('relayDelay')
const seal = inFile('encryption')
const serverWay = inFile('serverRelay')
const silence = inFile('linkTimeouts')
const ways = inFile('relayRouter')

export const LINKS: readonly Mutant[] = [
  mutant(
    'both tabs of a pair begin an attempt',
    'ours',
    direct('this.#isInitiator = owner.tab < tab', 'this.#isInitiator = true'),
  ),
  mutant(
    'an offer that comes again is taken for a new one',
    'ours',
    direct('epoch <= this.#lastEpoch', 'epoch < 0', '#handleOffer'),
  ),
  mutant(
    'an end whose frames do not arrive considers its link up',
    'ours',
    link('Math.min(heardAt, onlyAsksSince ?? Infinity)', 'heardAt', 'lostAt'),
  ),
  mutant('a late wake takes a link down', 'ours', link('isLate && !previous.granted', 'false', 'tickLiveness')),
  mutant(
    'a silence is forgiven for as long as timers are late',
    'ours',
    link('isLate && !previous.granted', 'isLate', 'tickLiveness'),
  ),
  mutant('sending a frame postpones the liveness probe', 'ours', link("link.name === 'up'", 'true', 'frameSent')),
  mutant('a lost link asks without backoff', 'ours', link('Math.max(due, now + backoff)', 'due', 'tickLiveness')),
  mutant(
    'a link replies to every queued ask',
    'ours',
    link('REPLY_INTERVAL_MIN: Millis = 200', 'REPLY_INTERVAL_MIN: Millis = 0'),
  ),
  mutant('every overloaded tab postpones its relays', 'ours', relayDelay('topology.leads', 'true', 'overloadDelay')),
  mutant(
    'an overloaded leader postpones its relays without limit',
    'ours',
    relayDelay('2 * topology.extraTimeout', 'Infinity', 'overloadDelay'),
  ),
  mutant('bulk goes out at once', 'ours', line('&& this.channel.buffered() + frameBytes <= bulkLimit', '', '#pump')),
  mutant(
    'the server relay stays in use beside a direct link',
    'ours',
    pair("if (event.type === 'up' && this.#relayed.link !== null)", 'if (false)'),
  ),
  mutant(
    'a relay peer forwards frames that were relayed to it',
    'ours',
    pair('return this.#direct.link', 'return this.link', 'direct'),
  ),
  mutant(
    'a tab that loses its relay peer asks no other',
    'ours',
    carriers('if (via === relayPeer) this.#lose(tab)', 'if (via === tab) this.#lose(tab)'),
  ),
  mutant('a relay peer has no rate limit', 'ours', carriers('this.#budget < fragment.byteLength', 'false', '#forward')),
  mutant(
    'the signaling server gets every frame at once',
    'ours',
    serverWay('SIGNAL_EVERY: Millis = 100', 'SIGNAL_EVERY: Millis = 0'),
  ),
  mutant(
    'a link is lost while its tab waits for its turn at the server',
    'ours',
    silence('SERVER_TIMEOUT_PER_PEER: Millis = 250', 'SERVER_TIMEOUT_PER_PEER: Millis = 50'),
  ),
  mutant('a large room pings as often as a small one', 'ours', silence(' + topology.extraTimeout', '')),
  mutant('a large room that empties loses its idle links', 'ours', link('to >= from', 'true', 'shortenTimeout')),
  mutant(
    'a relay peer in a large room does not report a lost link',
    'ours',
    ways('this.#peerRelay.withdraw(tab)', 'void tab'),
  ),
  mutant(
    'a signal is opened twice',
    'ours',
    seal('sequence <= (this.#lastSequences.get(from) ?? 0)', 'sequence < 0', 'decrypt'),
  ),
  mutant(
    'the encryption of a signal is not bound to its sender and recipient',
    'ours',
    seal('`${this.#tab} ${to}`', "''"),
    seal('`${from} ${this.#tab}`', "''"),
  ),
  mutant(
    'any tab id proves the secret',
    'ours',
    proof('tab.slice(DIGITS) === proofOf(signalKey, tab.slice(0, DIGITS))', 'true', 'isProven'),
  ),
  mutant(
    'a tab that does not prove the secret receives a HELLO',
    'ours',
    line(' || !this.#owner.isProven', '', '#open'),
  ),
]
