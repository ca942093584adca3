import { fail, format, groupBy, memoizePerRun, type Run, step, subjects, sum } from '#checks'
import { countEdges } from '#gossip'
import { describeOtherValues, explainMissingValue, findWrites, broadcastWorkload as workload } from '#sets'
import {
  type Body,
  containsValue,
  type EventOf,
  isAcknowledged,
  type SentMessage,
  type Value,
  valueKey,
} from '#trace'

export type BatchLimits = { maxBatch: number; maxDelayMs: number }

/** These apply until a node receives a `configure` request. */
export const defaultLimits: BatchLimits = { maxBatch: 10, maxDelayMs: 50 }

/** The tolerance on deadlines, equal to the shortest possible timer delay. */
export const slackMs = 1

export function* sendsOnlyBatches(run: Run) {
  yield* limitsBatchSize(run)
  yield* learnsOnlyFromBatches(run)
}

/** Each batch must be an array of values, no longer than its sender's `max_batch`. */
function* limitsBatchSize(run: Run) {
  for (const { sent, values } of getBatches(run)) {
    const { src, body } = sent.event
    const { maxBatch } = getLimitsAt(run, src, sent.event)
    if (!isValueArray(body.messages))
      yield fail({
        reason: 'malformed-batch',
        message: `${src} sent a batch whose "messages" field isn't an array of numbers or strings.`,
        steps: [step.sent(sent)],
      })
    if (values.length > maxBatch)
      yield fail({
        reason: 'batch-too-large',
        message: `${src} sent a batch of ${values.length} values, but its max_batch was ${maxBatch}.`,
        expected: maxBatch,
        actual: values.length,
        steps: [step.sent(sent)],
      })
  }
}

/** A `broadcast` or a `batch` must have delivered each value by the time a node stores it. */
function* learnsOnlyFromBatches(run: Run) {
  const findFirstArrival = indexByNodeAndValue(findArrivals(run), ({ event }) => event.dest)
  for (const value of run.replicas.stored) {
    for (const [node, learned] of run.replicas.learned(value)) {
      const arrival = findFirstArrival(node, value)
      const trigger = run.triggerOf(learned)
      // The phantom check reports values that no message delivered.
      if ((arrival && arrival.event.id < learned.id) || trigger.kind !== 'node') continue
      const { body, message } = trigger
      const field = Object.keys(body).find((name) => containsValue(body[name], value))
      const source =
        field === undefined ? format.value(body) : `the "${field}" field of ${format.type(body.type)}`
      yield fail({
        reason: 'value-outside-batch',
        message:
          `${node} learned ${format.value(value)} from ${source}. ` +
          'Nodes should exchange values only in the "messages" array of a "batch".',
        at: learned.at,
        value,
        actual: body,
        steps: [step.sent(message, value)],
      })
    }
  }
}

export const flushedValues = subjects.define('no node sent a stored value in a batch', (run) =>
  getBufferEntries(run).some(({ flush }) => flush),
)

/** A relayed value counts only if it was new to the receiver: a leaf needn't relay, and a late duplicate is harmless. */
export function* flushesInTime(run: Run) {
  const writes = findWrites(run, workload)
  for (const { node, value, learned, flush, isFromClient, maxDelayMs } of getBufferEntries(run)) {
    const deadline = learned.at + maxDelayMs
    if (flush === undefined || flush.event.at <= deadline + slackMs) continue
    // A node that had no reason to forward a value may do so when a client broadcasts it again.
    const isRepeated = writes.get(value)?.some(({ node: target, sent }) => {
      const arrivalId = sent.deliveries[0]?.id ?? 0
      return target === node && arrivalId > learned.id && arrivalId < flush.event.id
    })
    if (isRepeated || meetsOldDeadline(run, learned, flush)) continue
    const received = run.replicas.learned(value).get(flush.event.dest)
    const wasNewToReceiver = received && run.triggerOf(received).message === flush
    if (!isFromClient && !wasNewToReceiver) continue
    const waitMs = flush.event.at - learned.at
    yield fail({
      reason: 'flush-too-late',
      message: `${node} buffered ${format.value(value)} for ${format.time(waitMs)}, but its max_delay_ms was ${maxDelayMs}.`,
      at: deadline,
      value,
      expected: maxDelayMs,
      actual: waitMs,
      steps: explainDelay(run, learned, flush),
    })
  }
}

/** A full batch needn't leave early. If it's still waiting when `configure` lowers the delay, later values may join it. */
function meetsOldDeadline(run: Run, { node, id }: EventOf<'learn'>, { event }: SentMessage): boolean {
  return getBufferEntries(run).some(
    (older) =>
      older.node === node &&
      older.learned.id < id &&
      older.flush !== undefined &&
      getLimitsAt(run, node, older.flush.event).maxDelayMs < older.maxDelayMs &&
      event.at <= older.learned.at + older.maxDelayMs + slackMs,
  )
}

function explainDelay(run: Run, learned: EventOf<'learn'>, { event: flush }: SentMessage) {
  const { node, value } = learned
  const arrivals = findArrivals(run).filter(
    ({ event }) => event.dest === node && event.id > learned.id && event.at < flush.at,
  )
  const last = arrivals.at(-1)
  const { from } = run.triggerOf(flush)
  const trigger = from === undefined ? 'a timer fired' : `a message arrived from ${from}`
  return [
    step.stateChanged(learned),
    last &&
      step.event(
        last.event,
        `${node} had received ${format.count(arrivals.length, 'more message')} with values.`,
      ),
    step.event(flush, `${node} sent ${format.value(value)} to ${flush.dest} when ${trigger}.`, value),
  ]
}

/** Flooding takes 2E − (n − 1) forwards per value. A run with too few values to fill a batch always passes. */
export const beatsFloodingBy = (factor: number) => (run: Run) => {
  const nodes = run.nodes.length
  const edges = countEdges(run.plan)
  const values = findWrites(run, workload).size
  const floodingCost = values * (2 * edges - (nodes - 1))
  const limit = Math.floor(floodingCost / factor)
  const forwards = run.forwards({ since: 0 })
  const excess = forwards[limit]
  if (values < defaultLimits.maxBatch || excess === undefined) return undefined
  const valueCount = format.count(values, 'value')
  const forwardCount = format.count(forwards.length, 'forward')
  const nodeCount = format.count(nodes, 'node')
  return fail({
    reason: 'too-many-forwards',
    message:
      `${valueCount} took ${forwardCount}, but the limit is ${format.number(limit)}. ` +
      `Without batches, a flood takes ${format.number(floodingCost)} on these ${nodeCount}.`,
    at: excess.event.at,
    expected: limit,
    actual: forwards.length,
    counted: { noun: 'forward', messages: forwards },
    steps: [step.sent(excess), step.note(run.trace.end.at, describeBatchSizes(run))],
  })
}

function describeBatchSizes(run: Run): string {
  const sizes = getBatches(run).map(({ values }) => values.length)
  if (sizes.length === 0) return 'None of the forwards was a batch.'
  const batchCount = format.count(sizes.length, 'batch', 'batches')
  const meanSize = format.count(sum(sizes) / sizes.length, 'value')
  const maxSize = Math.max(...sizes)
  return `The ${batchCount} averaged ${meanSize}, and the largest had ${maxSize}.`
}

/** Every live node must end up with every acknowledged value. Unacknowledged values may be lost. */
export function* keepsAckedValues(run: Run) {
  const lost = [...findWrites(run, workload)].flatMap(([value, writes]) => {
    const write = writes.find(isAcknowledged)
    const missing = run.replicas.nodesMissing(value)
    return write && missing.length > 0 ? { value, write, missing } : []
  })
  for (const { value, write, missing } of lost) {
    const crash = run.events('crash').find(({ node }) => node === write.node)
    const path = explainMissingValue(run, value, missing, write)
    const hasCrash = path.some(({ kind }) => kind === 'crash')
    yield fail({
      reason: 'acked-value-lost',
      message:
        `${write.node} acknowledged ${format.value(value)}, but ${format.list(missing)} ended the run without it. ` +
        `An acknowledged value must survive a crash.${describeOtherValues(lost.length)}`,
      at: crash?.at ?? write.reply?.at,
      value,
      steps: [...path, step.replied(write), !hasCrash && crash && step.fault(crash)],
    })
  }
}

/** A malformed batch has no values. */
export const getBatches = memoizePerRun((run) =>
  run.messages({ type: 'batch' }).map((sent) => ({ sent, values: getCarriedValues(sent.event.body) })),
)

/** One entry per node and value, in order of arrival. `flush` is the first batch in which the node sent the value. */
export const getBufferEntries = memoizePerRun((run) => {
  const findFirstBatch = indexByNodeAndValue(getBatches(run), ({ sent }) => sent.event.src)
  const events = [...run.replicas.stored].flatMap((value) => [...run.replicas.learned(value).values()])
  return events
    .sort((a, b) => a.id - b.id)
    .map((learned) => {
      const { node, value } = learned
      const flush = findFirstBatch(node, value)?.sent
      const isFromClient = run.triggerOf(learned).kind === 'client'
      return { node, value, learned, flush, isFromClient, ...getLimitsAt(run, node, learned) }
    })
})

const getConfigureRequests = memoizePerRun((run) => groupBy(run.requests('configure'), ({ node }) => node))

export function getLimitsAt(run: Run, node: string, event: { id: number }): BatchLimits {
  const requests = getConfigureRequests(run).get(node)
  const latest = requests?.findLast(({ sent }) => sent.deliveries.some(({ id }) => id <= event.id))?.request
  return latest
    ? { maxBatch: Number(latest.max_batch), maxDelayMs: Number(latest.max_delay_ms) }
    : defaultLimits
}

/** Every delivery of values in a `broadcast` or a `batch`, duplicates included. */
function findArrivals(run: Run) {
  return run.events('deliver').flatMap((event) => {
    const values = getCarriedValues(run.messageOf(event).event.body)
    return values.length > 0 ? { event, values } : []
  })
}

/** Returns a lookup for a node's first item with a given value. */
function indexByNodeAndValue<Item extends { values: Value[] }>(
  items: Item[],
  getNode: (item: Item) => string,
) {
  const first = new Map<string, Item>()
  for (const item of items.toReversed())
    for (const value of item.values) first.set(`${getNode(item)} ${valueKey(value)}`, item)
  return (node: string, value: Value) => first.get(`${node} ${valueKey(value)}`)
}

function getCarriedValues({ type, message, messages }: Body): Value[] {
  const values = type === 'broadcast' ? [message] : type === 'batch' && messages
  return isValueArray(values) ? values : []
}

function isValueArray(values: unknown): values is Value[] {
  return Array.isArray(values) && values.every((item) => typeof item === 'number' || typeof item === 'string')
}
