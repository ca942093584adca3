import { describeError, getStack } from '../../lib/runtime/sandbox/realm/errors.ts'
import { createReplyCache } from '../../lib/runtime/sandbox/realm/reply-cache.ts'
import type { NodeHost, NodeProgram, ProgramInstance } from '../../lib/simulator/cluster/program.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import type { NodePort } from '../../lib/simulator/node/port.ts'
import { createRuntime } from '../../lib/simulator/node/runtime.ts'
import { copyBody } from '../../lib/simulator/protocol/json-copy.ts'

/** What a learner's file exports. */
export type ProgramMain = (node: Node) => unknown

/**
 * A program written against the learner's API, run in this process with no sandbox around it. Promises are never
 * waited for, since only a realm can be drained in the middle of a simulation, so it suits synchronous programs. What
 * a handler is given is the trace's own, and must not be changed.
 */
export function createInProcessProgram(main: ProgramMain): NodeProgram {
  return { create: (host) => createInstance(main, host) }
}

function createInstance(main: ProgramMain, host: NodeHost): ProgramInstance {
  const port = createPort(host)
  const runtime = createRuntime(port)
  const replies = createReplyCache((body, before) => copyBody(body, host.maxMessageBytes, undefined, before))
  return {
    start() {
      try {
        main(runtime.node)
      } catch (error) {
        port.fail(error, 'starting')
      }
      return undefined
    },
    receive: runtime.receive,
    fireTimer: runtime.fireTimer,
    query: (requests, answer) =>
      runtime.query(
        requests.map((request) => ({ ...request })),
        (index, body) => answer(index, replies(index, body)),
      ),
    drainMicrotasks() {},
    captureStack: () => getStack(new Error()),
  }
}

function createPort(host: NodeHost): NodePort {
  return {
    id: host.id,
    nodeIds: [...host.nodeIds],
    send(dest, given, msgId, inReplyTo) {
      const copied = copyBody(given, host.maxMessageBytes)
      switch (copied.kind) {
        case 'copied':
          host.send(dest, copied.body, copied.size, msgId, inReplyTo)
          break
        case 'refused':
          throw new TypeError(copied.problem)
        case 'too-large':
          host.reportOversizedMessage()
      }
    },
    setTimer: host.setTimer,
    clearTimer: host.clearTimer,
    now: host.now,
    random: host.random,
    log: host.log,
    fail(error, during, where) {
      host.fail({ during, error: describeError(error), stack: `${getStack(error)}\n${getStack(where)}` })
    },
    dropMessage: host.dropMessage,
  }
}
