import type { Body } from '../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from './in-process-program.ts'

/** Wraps a program and rewrites its replies to one request type. The handler must reply synchronously. */
export function rewriteReplies(
  main: ProgramMain,
  requestType: string,
  rewrite: (reply: Body) => Body,
): ProgramMain {
  return (node) =>
    main({
      ...node,
      on: (type, handler) =>
        node.on(
          type,
          type === requestType ? (body, message) => rewrite(handler(body, message) as Body) : handler,
        ),
    })
}
