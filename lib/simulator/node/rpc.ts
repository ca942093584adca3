import type { Body, Message } from '../protocol/message.ts'
import type { Node } from './api.ts'
import { createNodeError, fromErrorBody } from './node-error.ts'
import type { NodePort } from './port.ts'
import type { TimerRegistry } from './timers.ts'

const defaultTimeoutMs = 1000

// Captured before the learner's code can replace it.
const PromiseConstructor = Promise

type PendingRequest = {
  dest: string
  resolve: (body: Body) => void
  reject: (error: unknown) => void
  timer: number
}

/** Sends requests and matches replies to them. */
export type RpcClient = { call: Node['rpc']; handleReply(message: Message): void }

export function createRpcClient(port: NodePort, timers: TimerRegistry): RpcClient {
  const pending: { [msgId: number]: PendingRequest } = Object.create(null)
  /** The destinations of the requests that have timed out. */
  const expired: { [msgId: number]: string } = Object.create(null)
  let lastMsgId = 0

  return {
    call(dest, body, options) {
      const timeoutMs = options?.timeoutMs ?? defaultTimeoutMs
      const msgId = ++lastMsgId
      const text = `no reply to "${body?.type}" from ${dest} within ${timeoutMs} ms`
      // Create the error now, so that its stack trace points at the caller.
      const timeoutError = port.skipStackTraces ? undefined : createNodeError(0, text)
      port.send(dest, body, msgId, undefined)
      return new PromiseConstructor((resolve, reject) => {
        const expire = () => {
          delete pending[msgId]
          expired[msgId] = dest
          reject(timeoutError ?? createNodeError(0, text, true))
        }
        const timer = timers.set(timeoutMs, expire, false, 'an RPC timeout')
        pending[msgId] = { dest, resolve, reject, timer }
      })
    },
    handleReply(message) {
      const msgId = message.body.in_reply_to as number
      const request = pending[msgId]
      if (expired[msgId] === message.src) port.dropMessage('timed-out')
      // Ignore late replies and replies from the wrong node.
      if (request === undefined || request.dest !== message.src) return
      delete pending[msgId]
      timers.clear(request.timer)
      if (message.body.type === 'error') request.reject(fromErrorBody(message.body))
      else request.resolve(message.body)
    },
  }
}
