/**
 * `flotilla bridge`: the commands over HTTP, for callers that cannot run Node. It is a client of the lists, never a part
 * of their server. Link files are read for each request, so a replaced link needs no restart.
 */
import { createHash, timingSafeEqual } from 'node:crypto'
import { createServer, type IncomingMessage, type Server } from 'node:http'
import { parse } from 'node:path'
import { unescape } from 'node:querystring'
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'
import { isFileName, linkOf } from './address.ts'
import { edit, failureIn } from './edit.ts'
import { DEADLINE, ScriptError, within } from './errors.ts'
import { show } from './show.ts'
import { asJson, itemTextsIn, readText } from './text.ts'

type Reply = readonly [status: number, body: object]

const ROUTE = /^\/([^/?]+)(?:\/(add|check))?\/?(?:\?|$)/

/** Rejects if the token is too short, or a file has no link. The caller makes the server listen. */
export async function createBridge(files: readonly string[], token: string, timeout = DEADLINE): Promise<Server> {
  if (!/^[ -~]{16,}$/.test(token)) {
    throw new ScriptError('setting', 'Set BRIDGE_TOKEN to at least 16 random ASCII characters.')
  }
  const lists = await byName(files)
  // Two visits at once would both add the same text.
  const queue = new KeyedQueue()
  async function answer(request: IncomingMessage): Promise<Reply> {
    const deadline = AbortSignal.timeout(timeout)
    const { method, url = '', headers, socket } = request
    const [, given = ''] = /^Bearer +(.*)/i.exec(headers.authorization ?? '') ?? []
    if (!timingSafeEqual(hash(given), hash(token))) throw new ScriptError('token')
    const [, name = '', verb] = ROUTE.exec(url) ?? []
    const file = lists.get(unescape(name).normalize())
    if (file === undefined || method !== (verb === undefined ? 'GET' : 'POST')) throw new ScriptError('route')
    if (verb !== 'add' && verb !== 'check') return [200, await show(file, deadline)]
    const texts = itemTextsIn(verb, [textIn(await within(deadline, readText(request), () => 'body'))])
    const turn = queue.run(file, async () => {})
    // A caller that has given up meanwhile must not be surprised by its edit later.
    const editing = queue.run(file, async () => (socket.destroyed ? [] : edit(verb, file, texts, deadline)))
    await within(deadline, turn)
    const results = await editing
    const failure = failureIn(results)
    return [failure?.status ?? 200, { ...failure?.toJSON(), results }]
  }
  return createServer(async (request, response) => {
    const [status, body] = await answer(request).catch((error: unknown): Reply => {
      const failure = ScriptError.from(error)
      return [failure.status, failure]
    })
    request.resume()
    if (status === 401) response.setHeader('www-authenticate', 'Bearer')
    response.writeHead(status, { 'content-type': 'application/json; charset=utf-8', 'cache-control': 'no-store' })
    response.end(asJson(body))
  })
}

async function byName(files: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const lists = new Map<string, string>()
  for (const [at, file] of files.entries()) {
    const refuse = (why: string): never => {
      throw new ScriptError('setting', `Argument ${at + 1}: ${why}`)
    }
    const name = parse(file).name.normalize()
    if (!isFileName(file)) refuse('Put the link into a file, whose name becomes the route.')
    if (lists.has(name)) refuse('An earlier file has the same name.')
    await linkOf(file).catch(({ message }: Error) => refuse(message))
    lists.set(name, file)
  }
  return lists
}

function textIn(body: string): string {
  try {
    const { text } = JSON.parse(body) as { readonly text: unknown }
    if (typeof text === 'string') return text
  } catch {
    // The parser's message would quote the body.
  }
  throw new ScriptError('body')
}

const hash = (text: string): Buffer => createHash('sha256').update(text).digest()
