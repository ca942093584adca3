import type { Body, Message } from '../protocol/message.ts'
import type { Node } from './api.ts'
import { createNodeError, fromErrorBody } from './node-error.ts'
import type { NodePort } from './port.ts'
import type { TimerRegistry } from './timers.ts'

const defaultTimeoutMs = 1000

// Captured before the learner's code can replace it.
const PromiseConstructor = Promise

type Pending = {
  dest: string
  resolve: (body: Body) => void
  reject: (error: unknown) => void
  timer: number
}

/** The requests a node has sent and not yet heard back about. */
export type RpcClient = { call: Node['rpc']; handleReply(message: Message): void }

export function createRpcClient(port: NodePort, timers: TimerRegistry): RpcClient {
  const pending: { [msgId: number]: Pending } = Object.create(null)
  let last = 0

  return {
    call(dest, body, options) {
      const timeoutMs = options?.timeoutMs ?? defaultTimeoutMs
      const msgId = ++last
      const text = timedOut(body, dest, timeoutMs)
      // Only an error that is made now knows the line of the call.
      const expired = port.skipStackTraces ? undefined : createNodeError(0, text)
      port.send(dest, body, msgId, undefined)
      return new PromiseConstructor((resolve, reject) => {
        const expire = () => {
          delete pending[msgId]
          reject(expired ?? createNodeError(0, text, true))
        }
        const timer = timers.set(timeoutMs, expire, false, 'the time-out of an rpc')
        pending[msgId] = { dest, resolve, reject, timer }
      })
    },
    handleReply(message) {
      const msgId = message.body.in_reply_to as number
      const request = pending[msgId]
      // Late, or from someone who was not asked: nobody waits for it.
      if (request === undefined || request.dest !== message.src) return
      delete pending[msgId]
      timers.clear(request.timer)
      if (message.body.type === 'error') request.reject(fromErrorBody(message.body))
      else request.resolve(message.body)
    },
  }
}

function timedOut(body: { type: string }, dest: string, timeoutMs: number): string {
  return `no answer to "${body?.type}" from ${dest} within ${timeoutMs} ms`
}
