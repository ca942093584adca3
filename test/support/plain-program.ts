import type { Node } from '../../lib/node/api.ts'
import type { Port } from '../../lib/node/port.ts'
import { createRuntime } from '../../lib/node/runtime.ts'
import { copyBody } from '../../lib/protocol/json-copy.ts'
import { describeError, stackOf } from '../../lib/sandbox/realm/errors.ts'
import { createReplies } from '../../lib/sandbox/realm/replies.ts'
import type { Host, Instance, Program } from '../../lib/sim/program.ts'

/** What a learner's file exports. */
export type Main = (node: Node) => unknown

/**
 * A program written against the learner's API, run in this process with no sandbox around it. Promises are never
 * waited for, since only a realm can be drained in the middle of a simulation, so it suits synchronous programs. What
 * a handler is given is the trace's own, and must not be changed.
 */
export function plainProgram(main: Main): Program {
  return { create: (host) => createInstance(main, host) }
}

function createInstance(main: Main, host: Host): Instance {
  const port = createPort(host)
  const runtime = createRuntime(port)
  const replies = createReplies((body, before) => copyBody(body, host.messageBytes, undefined, before))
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
    fire: runtime.fire,
    ask: (requests, answer) =>
      runtime.ask(
        requests.map((request) => ({ ...request })),
        (index, body) => answer(index, replies(index, body)),
      ),
    drain() {},
    here: () => stackOf(new Error()),
  }
}

function createPort(host: Host): Port {
  return {
    id: host.id,
    nodeIds: [...host.nodeIds],
    send(dest, given, msgId, inReplyTo) {
      const copied = copyBody(given, host.messageBytes)
      switch (copied.kind) {
        case 'copied':
          host.send(dest, copied.body, copied.size, msgId, inReplyTo)
          break
        case 'refused':
          throw new TypeError(copied.problem)
        case 'too-large':
          host.tooLarge()
      }
    },
    setTimer: host.setTimer,
    clearTimer: host.clearTimer,
    now: host.now,
    random: host.random,
    log: host.log,
    fail(error, during, where) {
      host.fail({ during, error: describeError(error), stack: `${stackOf(error)}\n${stackOf(where)}` })
    },
    refuse: host.refuse,
  }
}
