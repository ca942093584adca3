import type { Body, Message } from '../protocol/message.ts'
import type * as Api from './api.ts'
import { isNodeError } from './node-error.ts'
import type { NodePort } from './port.ts'

// Captured before the learner's code can replace it.
const { hasOwn } = Object

type QueryListener = (index: number, body: object) => void

export type Replier = ReturnType<typeof createReplier>

/** Replies to each request at most once: over the network, or directly if the request is part of the host's query. */
export function createReplier(port: NodePort) {
  // Queries count their message IDs down from -1, so they can't collide with requests from the network.
  let lastQueryId = 0
  let firstQueryId = 0
  let onQueryReply: QueryListener | undefined

  function reply(message: Message, body: unknown): void {
    const msg_id = getOwnId(message.body, 'msg_id')
    if (msg_id === undefined) port.discardReply?.(message, body)
    if (msg_id === undefined || hasReplied(message)) return
    // The program may have modified the request. `x - x` is 0 only for finite numbers.
    if (typeof msg_id !== 'number' || msg_id - msg_id !== 0) throw new TypeError(describeInvalidMsgId(msg_id))
    if (typeof body !== 'object' || body === null)
      throw new TypeError(`a reply must be an object with a type, but got ${typeof body}: ${String(body)}`)
    markReplied(message)
    const isFromNetwork = msg_id >= 0
    const isFromLatestQuery = msg_id <= firstQueryId
    if (isFromNetwork && isNodeError(body))
      throw new TypeError(
        `a reply must be a plain object, not an error (to reply with an error, use \`throw node.error(${body.code})\`)`,
      )
    if (isFromNetwork) port.send(message.src, body, undefined, msg_id)
    else if (isFromLatestQuery) onQueryReply?.(firstQueryId - msg_id, body)
  }

  function replyWithError(message: Message, error: Api.NodeError): void {
    reply(message, { type: 'error', code: error.code, text: error.message })
  }

  function beginQuery(onReply: QueryListener): void {
    onQueryReply = onReply
    firstQueryId = lastQueryId - 1
  }

  return { reply, replyWithError, beginQuery, takeQueryId: () => --lastQueryId }
}

/** Ignores inherited IDs, in case the program has polluted `Object.prototype`. */
export function getOwnId(body: Body, field: 'msg_id' | 'in_reply_to'): number | undefined {
  return hasOwn(body, field) ? body[field] : undefined
}

function describeInvalidMsgId(msgId: unknown): string {
  const actual = typeof msgId === 'number' ? msgId : `a ${typeof msgId}`
  return `cannot reply: the request's msg_id must be a finite number, but the program changed it to ${actual}`
}

class ReturnOverride {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: lets a subclass add a private field to any object
    return object
  }
}

/** Shared by all nodes, so that V8 doesn't create a separate message shape for each node. */
class ReplyFlag extends ReturnOverride {
  readonly #replied = true
  static has(object: object): boolean {
    return #replied in object
  }
}

/**
 * Flags a request with a private field, which the program can't see, copy or remove, and which works on frozen
 * objects. A WeakSet would be ten times slower and add garbage collection work.
 */
function markReplied(request: object): void {
  new ReplyFlag(request)
}

const hasReplied = ReplyFlag.has
