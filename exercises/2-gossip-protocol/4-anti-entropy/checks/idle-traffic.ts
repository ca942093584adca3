import {
  type Finding,
  fail,
  findIdleIntervals,
  findValuesInBody,
  formatNumber,
  formatTime,
  formatType,
  getWrittenValues,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
  type Step,
  step,
} from '#checks'
import { envelopeBytes, type SentMessage, type Value } from '#trace'

/** The time allowed after convergence for exchanges in progress to finish. */
export const settledAfterMs = 1000

/** Smaller states are too small to tell a full-state transfer from other traffic. */
const minValues = 10

function getMessageBytes({ event }: SentMessage): number {
  return envelopeBytes(event.src, event.dest, event.body)
}

export function countBytes(messages: SentMessage[]): number {
  return messages.reduce((total, message) => total + getMessageBytes(message), 0)
}

export function describeLargestMessage(messages: SentMessage[]): Step | undefined {
  const sizes = messages.map(getMessageBytes)
  const maxSize = Math.max(...sizes)
  const event = messages[sizes.indexOf(maxSize)]?.event
  if (event === undefined) return undefined
  return step.event(
    event,
    `${event.src} sent ${event.dest} ${formatType(event.body.type)} of ${formatNumber(maxSize)} bytes, the largest of ${pluralize(messages.length, 'message')}.`,
  )
}

/** In the first converged window of `forMs`, each node may average at most `perSecond` bytes per second. */
export function checkIdleBandwidth(
  run: Run,
  { perSecond, forMs }: { perSecond: number; forMs: number },
): Finding {
  const window = findIdleIntervals(run, settledAfterMs).find(({ from, to }) => to - from >= forMs)
  if (window === undefined) return holds
  const { from } = window
  const maxBytes = (perSecond * forMs) / 1000
  const sent = run.index.serverMessages.filter(({ event }) => event.at >= from && event.at < from + forMs)
  for (const node of run.trace.plan.nodes) {
    const messages = sent.filter(({ event }) => event.src === node)
    const total = countBytes(messages)
    if (total <= maxBytes) continue
    return fail({
      reason: 'idle-traffic-too-high',
      message: `After convergence, ${node} sent ${formatNumber(total)} bytes in ${formatTime(forMs)}, or ${formatNumber(total / (forMs / 1000))} bytes/s. The limit is ${formatNumber(perSecond)} bytes/s.`,
      at: from,
      expected: maxBytes,
      actual: total,
      steps: [step.note(from, 'All nodes had the same values.'), describeLargestMessage(messages)],
    })
  }
  return holds
}

/** The values that one node sent within one second. */
type Bucket = {
  first: SentMessage
  messages: number
  sentValues: Set<Value>
  /** The values sent from a timer or at startup, rather than in response to a message. */
  unsolicited: Set<Value>
}

/**
 * Finds the seconds after convergence in which a node sent more than half of the state.
 * Grouping by second also catches a state that is split across messages.
 */
export function findRedundantTransfers(run: Run, workload: SetWorkload): (Bucket & { stateSize: number })[] {
  const values: ReadonlySet<Value> = getWrittenValues(run, workload)
  if (values.size < minValues) return []
  const buckets = new Map<string, Bucket>()
  const idleIntervals = findIdleIntervals(run, settledAfterMs)
  for (const sent of run.index.serverMessages) {
    const { event } = sent
    const window = idleIntervals.find(({ from, to }) => event.at >= from && event.at < to)
    if (window === undefined) continue
    const sentValues = findValuesInBody(event.body, values)
    if (sentValues.size === 0) continue
    const key = `${event.src} ${window.from} ${Math.floor((event.at - window.from) / 1000)}`
    const bucket = buckets.get(key) ?? {
      first: sent,
      messages: 0,
      sentValues: new Set(),
      unsolicited: new Set(),
    }
    buckets.set(key, bucket)
    bucket.messages++
    const cause = run.trace.events[event.cause ?? 0]?.kind
    for (const value of sentValues) {
      bucket.sentValues.add(value)
      if (cause === 'timer' || cause === 'start') bucket.unsolicited.add(value)
    }
  }
  return [...buckets.values()]
    .map((bucket) => ({ ...bucket, stateSize: getStateSizeAt(run, bucket.first.event.at) }))
    .filter(({ sentValues, stateSize }) => sentValues.size * 2 > stateSize)
}

/** Converged nodes must not keep sending each other their state. */
export function checkNoRedundantTransfers(run: Run, workload: SetWorkload): Finding {
  const transfers = findRedundantTransfers(run, workload)
  const [example] = transfers
  if (example === undefined) return holds
  const { sentValues, stateSize, messages, first } = example
  return fail({
    reason: 'redundant-state-transfer',
    message: `After convergence, ${first.event.src} sent ${formatNumber(sentValues.size)} of ${pluralize(stateSize, 'value')} within a second, in ${pluralize(messages, 'message')}. Send values only when digests differ.`,
    actual: sentValues.size,
    steps: [
      step.sent(first),
      transfers.length > 1 &&
        step.note(
          first.event.at,
          `This was the first of ${formatNumber(transfers.length)} redundant transfers.`,
        ),
    ],
  })
}

function getStateSizeAt({ index }: Run, at: number): number {
  let size = 0
  for (const { learned } of index.replicaState.values()) {
    const [first] = learned.values()
    if (first !== undefined && first.at <= at) size++
  }
  return size
}
