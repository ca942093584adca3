import { describeError } from '../../lib/runtime/sandbox/realm/errors.ts'
import { EventQueue } from '../../lib/simulator/cluster/event-queue.ts'
import type { NodePort } from '../../lib/simulator/node/port.ts'
import { createRuntime } from '../../lib/simulator/node/runtime.ts'
import type { Body } from '../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from './in-process-program.ts'

type SentByNode = { dest: string; body: object; msgId?: number; inReplyTo?: number }

/**
 * Node n1 of three on a port that a test works by hand: it says what arrives and how time passes, and sees what the
 * program asks for. A body that the port `refuses` cannot be sent.
 */
export function createNodeHarness(
  main: ProgramMain,
  { shouldReject = () => false }: { shouldReject?: (body: Body) => boolean } = {},
) {
  const queue = new EventQueue<number>()
  const waiting = new Set<number>()
  const sent: SentByNode[] = []
  const failures: { error: string; during: string }[] = []
  const logs: string[] = []
  const refused: string[] = []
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
      waiting.add(timer)
      queue.schedule(queue.now + ms, timer)
    },
    clearTimer: (timer) => waiting.delete(timer),
    now: () => queue.now,
    random: () => 0.5,
    log: (text) => logs.push(text),
    fail: (error, during) => failures.push({ error: describeError(error), during }),
    dropMessage: (reason) => refused.push(reason),
  }
  const runtime = createRuntime(port)
  main(runtime.node)
  return {
    node: runtime.node,
    sent,
    failures,
    logs,
    get rejections() {
      return refused
    },
    /** How many timers are set. */
    get timers() {
      return waiting.size
    },
    /** A request, when `msgId` is given. */
    receive(src: string, body: Body, msgId?: number, malformed?: string) {
      runtime.receive(
        { src, dest: 'n1', body: msgId === undefined ? body : { ...body, msg_id: msgId } },
        malformed,
      )
    },
    ask: runtime.query,
    /** Lets time pass, and what falls due happen. */
    advanceTime(ms: number) {
      const until = queue.now + ms
      while (queue.nextDueAt !== undefined && queue.nextDueAt <= until) {
        const timer = queue.next() as number
        if (waiting.delete(timer)) runtime.fireTimer(timer)
      }
      queue.now = until
    },
  }
}

/** Lets every promise callback that is due run. */
export function flushPromises(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
