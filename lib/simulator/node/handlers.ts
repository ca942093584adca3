import type { Message } from '../protocol/message.ts'
import { getHandlerLabel } from '../trace/event.ts'
import type * as Api from './api.ts'
import { createNodeError, describeMissingHandler, isNodeError } from './node-error.ts'
import type { NodePort } from './port.ts'
import { getOwnId, type Replier } from './replies.ts'
import { isThenable } from './timers.ts'

// Captured before the learner's code can replace it.
const ErrorConstructor = Error

type Handler = {
  run: (body: unknown, message: Message) => unknown
  during: string
  registeredAt: Error | undefined
}

/** Calls the learner's handler for a message, and turns its result or error into the reply. */
export function createHandlers(port: NodePort, { reply, replyWithError }: Replier) {
  const handlers: { [type: string]: Handler } = Object.create(null)

  const on: Api.Node['on'] = (type, run) => {
    if (typeof run !== 'function') throw new TypeError(`node.on("${type}", …) needs a function`)
    const registeredAt = port.skipStackTraces ? undefined : new ErrorConstructor()
    handlers[type] = { run, during: getHandlerLabel(type), registeredAt }
  }

  function handle(message: Message): void {
    const { body } = message
    const handler = handlers[body.type]
    if (handler === undefined) {
      if (getOwnId(body, 'msg_id') === undefined) port.dropMessage('unhandled')
      else replyWithError(message, createNodeError(10, describeMissingHandler(port.id, body.type)))
      return
    }
    let result: unknown
    let isAsync: boolean
    try {
      const { run } = handler
      result = run(body, message)
      isAsync = isThenable(result)
    } catch (error) {
      handleError(message, handler, error)
      return
    }
    if (isAsync) void replyWhenSettled(message, handler, result)
    else replyWithResult(message, handler, result)
  }

  function handleError(message: Message, handler: Handler, error: unknown): void {
    let uncaught = error
    try {
      if (isNodeError(error)) {
        replyWithError(message, error)
        return
      }
    } catch (sendError) {
      uncaught = sendError
    }
    port.fail(uncaught, handler.during, handler.registeredAt)
  }

  function replyWithResult(message: Message, handler: Handler, result: unknown): void {
    try {
      if (result !== undefined && result !== null) reply(message, result)
    } catch (error) {
      port.fail(error, handler.during, handler.registeredAt)
    }
  }

  async function replyWhenSettled(message: Message, handler: Handler, pending: unknown): Promise<void> {
    let result: unknown
    try {
      result = await pending
    } catch (error) {
      handleError(message, handler, error)
      return
    }
    replyWithResult(message, handler, result)
  }

  return { on, handle }
}
