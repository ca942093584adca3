import { format } from 'node:util'
import { describeError, getStack } from '../../lib/runtime/realm/errors.ts'
import { createReplyCache } from '../../lib/runtime/realm/reply-cache.ts'
import type { NodeHost, NodeProgram, ProgramInstance } from '../../lib/simulator/cluster/program.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import type { NodePort } from '../../lib/simulator/node/port.ts'
import { createRuntime } from '../../lib/simulator/node/runtime.ts'
import { copyBody } from '../../lib/simulator/protocol/json-copy.ts'

/** The default export of a learner's file. */
export type ProgramMain = (node: Node) => unknown

/**
 * Runs a program in this process, without a sandbox. The program must be synchronous, because microtasks can't be
 * drained mid-simulation. Handlers must not mutate messages, which are shared with the trace.
 */
export function createInProcessProgram(main: ProgramMain): NodeProgram {
  return { create: (host) => createInstance(main, host) }
}

function createInstance(main: ProgramMain, host: NodeHost): ProgramInstance {
  const port = createPort(host)
  const runtime = createRuntime(port)
  const cacheReply = createReplyCache((body, previous) =>
    copyBody(body, host.maxMessageBytes, undefined, previous),
  )

  /** As in the sandbox, `performance.now()` is simulated time while the program runs. */
  function withUptime(run: () => void) {
    const realNow = performance.now
    performance.now = () => host.uptime()
    try {
      run()
    } finally {
      performance.now = realNow
    }
  }

  return {
    start() {
      try {
        withUptime(() => main(runtime.node))
      } catch (error) {
        port.fail(error, 'starting')
      }
      return undefined
    },
    receive: (message, violation) => withUptime(() => runtime.receive(message, violation)),
    fireTimer: (timer) => withUptime(() => runtime.fireTimer(timer)),
    query: (requests, onReply) =>
      runtime.query(
        requests.map((request) => ({ ...request })),
        (index, body) => onReply(index, cacheReply(index, body)),
      ),
    drainMicrotasks() {},
    captureStack: () => getStack(new Error()),
  }
}

function createPort(host: NodeHost): NodePort {
  return {
    id: host.id,
    print: (...parts) => host.log(format(...parts)),
    nodeIds: [...host.nodeIds],
    send(dest, body, msgId, inReplyTo) {
      const copied = copyBody(body, host.maxMessageBytes)
      switch (copied.kind) {
        case 'copied':
          host.send(dest, copied.body, copied.size, msgId, inReplyTo)
          break
        case 'invalid':
          throw new TypeError(copied.detail)
        case 'too-large':
          host.reportOversizedMessage()
      }
    },
    setTimer: host.setTimer,
    clearTimer: host.clearTimer,
    now: host.now,
    random: host.random,
    log: host.log,
    fail(error, during, callSite) {
      host.fail({ during, error: describeError(error), stack: `${getStack(error)}\n${getStack(callSite)}` })
    },
    dropMessage: host.dropMessage,
  }
}
