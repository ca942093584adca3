import { format } from 'node:util'
import { describeError } from '../../lib/runtime/realm/errors.ts'
import { EventQueue } from '../../lib/simulator/cluster/event-queue.ts'
import type { NodePort } from '../../lib/simulator/node/port.ts'
import { createRuntime } from '../../lib/simulator/node/runtime.ts'
import type { Body } from '../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from './in-process-program.ts'

type SentMessage = { dest: string; body: object; msgId?: number; inReplyTo?: number }

/**
 * Runs n1 of a three-node cluster on a fake port. The test delivers messages, advances time and inspects the output.
 * Sending a body that matches `shouldReject` throws.
 */
export function createNodeHarness(
  main: ProgramMain,
  { shouldReject = () => false }: { shouldReject?: (body: Body) => boolean } = {},
) {
  const queue = new EventQueue<number>()
  const activeTimers = new Set<number>()
  const sent: SentMessage[] = []
  const failures: { error: string; during: string }[] = []
  const logs: string[] = []
  const rejections: string[] = []
  const port: NodePort = {
    id: 'n1',
    nodeIds: ['n1', 'n2', 'n3'],
    send(dest, body, msgId, inReplyTo) {
      if (shouldReject(body as Body)) throw new TypeError('not JSON')
      const ids = {
        ...(msgId === undefined ? {} : { msgId }),
        ...(inReplyTo === undefined ? {} : { inReplyTo }),
      }
      sent.push({ dest, body, ...ids })
    },
    setTimer(timer, ms) {
      activeTimers.add(timer)
      queue.schedule(queue.now + (ms || 1), timer)
    },
    clearTimer: (timer) => activeTimers.delete(timer),
    now: () => queue.now,
    random: () => 0.5,
    log: (text) => logs.push(text),
    print: (...parts) => logs.push(format(...parts)),
    fail: (error, during) => failures.push({ error: describeError(error), during }),
    dropMessage: (reason) => rejections.push(reason),
  }
  const runtime = createRuntime(port)
  main(runtime.node)
  return {
    node: runtime.node,
    sent,
    failures,
    logs,
    rejections,
    get timers() {
      return activeTimers.size
    },
    /** Pass `msgId` to deliver the message as a request. */
    receive(src: string, body: Body, msgId?: number, malformed?: string) {
      runtime.receive(
        { src, dest: 'n1', body: msgId === undefined ? body : { ...body, msg_id: msgId } },
        malformed,
      )
    },
    query: runtime.query,
    /** Fires any timers that come due. */
    advanceTime(ms: number) {
      const until = queue.now + ms
      while (queue.nextDueAt !== undefined && queue.nextDueAt <= until) {
        const timer = queue.next() as number
        if (activeTimers.delete(timer)) runtime.fireTimer(timer)
      }
      queue.now = until
    },
  }
}

export function flushPromises(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
