import { defineOwnProperty } from '../protocol/json-copy.ts'
import { type Body, harnessClientId, type Message } from '../protocol/message.ts'
import type * as Api from './api.ts'
import { createHandlers } from './handlers.ts'
import { createNodeError } from './node-error.ts'
import type { NodePort } from './port.ts'
import { createReplier, getOwnId } from './replies.ts'
import { createRpcClient } from './rpc.ts'
import { createTimers } from './timers.ts'

/** The host's interface for driving a node. */
export type NodeRuntime = {
  node: Api.Node
  /** If `contractViolation` is set, replies with error 12 instead of calling the handler. */
  receive(message: Message, contractViolation?: string): void
  fireTimer(timer: number): void
  /**
   * Calls handlers directly, bypassing the network, and takes ownership of `requests`. `onReply` receives each
   * reply with its request's index. Replies that arrive after the next query are ignored.
   */
  query(requests: readonly Body[], onReply: (index: number, body: object) => void): void
  setTimer(ms: number, run: () => unknown, repeat: boolean, during: string): number
  clearTimer(timer: number): void
}

/**
 * Implements the `Node` API on top of a port. This runs in the learner's realm, where any built-in may have
 * been replaced, so it and its parts avoid Map, Array and Promise methods.
 */
export function createRuntime(port: NodePort): NodeRuntime {
  const replier = createReplier(port)
  const { reply, replyWithError, beginQuery, takeQueryId } = replier
  const { on, handle } = createHandlers(port, replier)
  const timers = createTimers(port)
  const rpcClient = createRpcClient(port, timers)
  let accept: ((message: Message) => boolean) | undefined

  function isAccepted(message: Message): boolean {
    if (accept === undefined) return true
    try {
      if (accept(message)) return true
      port.dropMessage('filter')
    } catch (error) {
      port.fail(error, 'node.filter')
    }
    return false
  }

  const node: Api.Node = {
    id: port.id,
    nodeIds: port.nodeIds,
    peers: port.peers ?? port.nodeIds.filter((id) => id !== port.id),
    on,
    reply(message, body) {
      if (!isMessage(message))
        throw new TypeError(
          'node.reply(message, body) needs the request message. Pass the second argument of the handler: (body, message) => …',
        )
      reply(message, body)
    },
    send(dest, body) {
      port.send(dest, body, undefined, undefined)
    },
    rpc: rpcClient.call,
    every: (ms, task) => timers.createHandle(timers.set(ms, task, true, `node.every(${ms}, …)`)),
    after: (ms, task) => timers.createHandle(timers.set(ms, task, false, `node.after(${ms}, …)`)),
    filter(predicate) {
      if (typeof predicate !== 'function') throw new TypeError('node.filter(…) needs a function')
      accept = predicate
    },
    now: port.now,
    random: port.random,
    log: port.print,
    error: (code, text) => createNodeError(code, text ?? `error ${code}`, port.skipStackTraces),
  }

  return {
    node,
    receive(message, contractViolation) {
      if (!isAccepted(message)) return
      if (contractViolation !== undefined) replyWithError(message, createNodeError(12, contractViolation))
      else if (getOwnId(message.body, 'in_reply_to') !== undefined) rpcClient.handleReply(message)
      else handle(message)
    },
    fireTimer: timers.fire,
    query(requests, onReply) {
      beginQuery(onReply)
      for (let index = 0; index < requests.length; index++) {
        const body = requests[index] as Body
        // Mutate in place: this runs after every event, and a spread costs more than most handlers.
        if ('msg_id' in body) defineOwnProperty(body, 'msg_id', takeQueryId())
        else body.msg_id = takeQueryId()
        handle({ src: harnessClientId, dest: port.id, body })
      }
    },
    setTimer: timers.set,
    clearTimer: timers.clear,
  }
}

function isMessage(value: unknown): value is Message {
  if (typeof value !== 'object' || value === null) return false
  const { body } = value as Partial<Message>
  return typeof body === 'object' && body !== null
}
