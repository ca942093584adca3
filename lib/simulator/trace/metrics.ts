import type { Body } from '../protocol/message.ts'
import type { TraceIndex } from './trace-index.ts'

/** What a run cost and how fast it was. Times are simulated milliseconds; bytes are those of the JSON envelopes. */
export type Metrics = {
  operations: number
  /** Requests that brought a new value in. */
  writes: number
  serverMessages: number
  serverBytes: number
  /** Server messages for each client operation, reads included (Maelstrom's definition). */
  msgsPerOp: number
  msgsPerWrite: number
  /** From a value's first node until its last live node knew it. */
  medianPropagationMs: number
  maxPropagationMs: number
}

/** `write` is the type of the request that brings a new value in, such as "broadcast", where there is one. */
export function computeMetrics(facts: TraceIndex, write: string | undefined): Metrics {
  const operations = facts.operations.filter(({ client }) => client !== 'c0')
  const writes = operations.filter(({ request }) => request.type === write)
  // What an observer sees of a node is no news for the others where clients bring none.
  const spreads = write === undefined ? [] : propagationTimes(facts)
  const { length: serverMessages } = facts.serverMessages
  let serverBytes = 0
  for (const { event } of facts.serverMessages)
    serverBytes += envelopeBytes(event.src, event.dest, event.body)
  return {
    operations: operations.length,
    writes: writes.length,
    serverMessages,
    serverBytes,
    msgsPerOp: ratio(serverMessages, operations.length),
    msgsPerWrite: ratio(serverMessages, writes.length),
    medianPropagationMs: spreads[Math.floor(spreads.length / 2)] ?? 0,
    maxPropagationMs: spreads.at(-1) ?? 0,
  }
}

/** UTF-8 length of the message as JSON. */
export function envelopeBytes(src: string, dest: string, body: Body): number {
  return Buffer.byteLength(JSON.stringify({ src, dest, body }))
}

/** For each value that every live node learned: milliseconds from the first node of all to the last live one, in order. */
function propagationTimes({ replicaState, liveNodes }: TraceIndex): number[] {
  const times: number[] = []
  for (const { learned } of replicaState.values()) {
    const [first] = learned.values()
    const last = Math.max(...[...liveNodes].map((node) => learned.get(node)?.at ?? Number.POSITIVE_INFINITY))
    if (first !== undefined && Number.isFinite(last)) times.push(last - first.at)
  }
  return times.sort((a, b) => a - b)
}

function ratio(count: number, of: number): number {
  return of === 0 ? 0 : count / of
}
