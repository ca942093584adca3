import { type Body, harnessClientId } from '../protocol/message.ts'
import { getBodyBytes } from './lazy-body.ts'
import type { TraceIndex } from './trace-index.ts'

/** A run's cost and latency. Times are simulated milliseconds, and byte counts include the JSON envelope. */
export type Metrics = {
  operations: number
  writes: number
  serverMessages: number
  serverBytes: number
  /** Server messages per client operation, including reads (Maelstrom's definition). */
  msgsPerOp: number
  msgsPerWrite: number
  /** The time between the first node and the last live node learning a value. */
  medianPropagationMs: number
  maxPropagationMs: number
}

/** `writeType` is the request type that adds a value, such as "broadcast". */
export function computeMetrics(index: TraceIndex, writeType: string | undefined): Metrics {
  const operations = index.operations.filter(({ client }) => client !== harnessClientId)
  const writes = operations.filter(({ request }) => request.type === writeType)
  // Without client writes, there are no values whose propagation could be measured.
  const times = writeType === undefined ? [] : listPropagationTimes(index)
  const { length: serverMessages } = index.serverMessages
  let serverBytes = 0
  for (const { event } of index.serverMessages)
    serverBytes += envelopeBytes(event.src, event.dest, event.body)
  return {
    operations: operations.length,
    writes: writes.length,
    serverMessages,
    serverBytes,
    msgsPerOp: ratio(serverMessages, operations.length),
    msgsPerWrite: ratio(serverMessages, writes.length),
    medianPropagationMs: times[Math.floor(times.length / 2)] ?? 0,
    maxPropagationMs: times.at(-1) ?? 0,
  }
}

/** UTF-8 length of the message as JSON. */
export function envelopeBytes(src: string, dest: string, body: Body): number {
  // The placeholder for the body takes one byte.
  return Buffer.byteLength(JSON.stringify({ src, dest, body: 0 })) - 1 + getBodyBytes(body)
}

/** Returns the sorted propagation times of the values that reached every live node. */
function listPropagationTimes({ replicaState, liveNodes }: TraceIndex): number[] {
  const times: number[] = []
  for (const { learned } of replicaState.values()) {
    const [first] = learned.values()
    const last = Math.max(...[...liveNodes].map((node) => learned.get(node)?.at ?? Number.POSITIVE_INFINITY))
    if (first !== undefined && Number.isFinite(last)) times.push(last - first.at)
  }
  return times.sort((a, b) => a - b)
}

function ratio(count: number, total: number): number {
  return total === 0 ? 0 : count / total
}
