import {
  type Finding,
  fail,
  formatNumber,
  formatTime,
  formatValue,
  getWritesByValue,
  holds,
  parseValueKey,
  pluralize,
  Run,
  type SetWorkload,
  type Step,
  step,
} from '#checks'
import type { EventOf } from '#trace'

/** Message cost and propagation latency. A value that never reaches every node has infinite latency. */
export type LoadCost = {
  operations: number
  messages: number
  perOp: number
  medianMs: number
  maxMs: number
}

/** Messages count from the first operation until this long after the last. */
export const drainMs = 2000
/** Shorter runs don't give a meaningful rate. */
const minOperations = 500

/** Counts all planned operations, even if the run was stopped early. Returns undefined if there are too few. */
export function measureCost(run: Run, workload: SetWorkload): LoadCost | undefined {
  const { index, trace } = run
  const times = trace.plan.operations
    .filter(({ body }) => body.type === workload.writeType || body.type === workload.readType)
    .map(({ at }) => at)
  if (times.length < minOperations) return undefined
  const [from, to] = [Math.min(...times), Math.max(...times) + drainMs]
  const messages = index.serverMessages.filter(({ event }) => event.at >= from && event.at < to).length
  return {
    operations: times.length,
    messages,
    perOp: messages / times.length,
    ...measureLatency(run, workload),
  }
}

export function measureLatency(run: Run, workload: SetWorkload): Pick<LoadCost, 'medianMs' | 'maxMs'> {
  const latencies = measurePropagation(run, workload)
    .map(({ latencyMs }) => latencyMs)
    .sort((a, b) => a - b)
  return { medianMs: latencies[Math.floor(latencies.length / 2)] ?? 0, maxMs: latencies.at(-1) ?? 0 }
}

type Propagation = { key: string; requestedAt: number; latencyMs: number; lastNode: string }

/** For each acknowledged value, the time from the client's request until the last node stored it. */
function measurePropagation({ index, trace }: Run, workload: SetWorkload): Propagation[] {
  return [...getWritesByValue(new Run(trace, index), workload)].flatMap(([key, operations]) => {
    if (!operations.some(({ reply }) => reply !== undefined)) return []
    const learned = index.replicaState.get(key)?.learned
    let last = { node: '', at: Number.NEGATIVE_INFINITY }
    for (const node of trace.plan.nodes) {
      const at = learned?.get(node)?.at ?? Number.POSITIVE_INFINITY
      if (at > last.at) last = { node, at }
    }
    // Start at the request. Otherwise nodes could cheat by hiding a value and revealing it simultaneously.
    const requestedAt = Math.min(...operations.map(({ invokedAt }) => invokedAt))
    return [{ key, requestedAt, latencyMs: last.at - requestedAt, lastNode: last.node }]
  })
}

/** Requires fewer than `limit` server messages per client operation, including reads. */
export function checkMessagesPerOp(run: Run, workload: SetWorkload, limit: number): Finding {
  const cost = measureCost(run, workload)
  if (cost === undefined || cost.perOp < limit) return holds
  const byType = new Map<string, { last: EventOf<'send'>; count: number }>()
  for (const { event } of run.index.serverMessages)
    byType.set(event.body.type, { last: event, count: (byType.get(event.body.type)?.count ?? 0) + 1 })
  const topTypes = [...byType.values()].sort((a, b) => b.count - a.count).slice(0, 3)
  const total = `${pluralize(cost.operations, 'request')} cost ${pluralize(cost.messages, 'message')}`
  return fail({
    reason: 'too-many-messages',
    message:
      run.trace.end.kind === 'finished'
        ? `${total}. That's ${formatNumber(cost.perOp)} per request, and it should be under ${limit}.`
        : `The nodes used up the budget for all ${pluralize(cost.operations, 'request')} (under ${limit} messages each) by ${formatTime(run.trace.end.at)}, so the run was stopped after ${pluralize(cost.messages, 'message')}.`,
    at: run.trace.end.at,
    expected: limit,
    actual: cost.perOp,
    steps: topTypes.map(({ last, count }) =>
      step.event(last, `The nodes had sent ${pluralize(count, `"${last.body.type}" message`)}.`),
    ),
  })
}

export function checkLatency(
  run: Run,
  workload: SetWorkload,
  { medianMs, maxMs }: { medianMs: number; maxMs: number },
): Finding {
  const cost = measureCost(run, workload)
  if (cost === undefined || (cost.medianMs < medianMs && cost.maxMs < maxMs)) return holds
  const [slowest] = measurePropagation(run, workload).sort((a, b) => b.latencyMs - a.latencyMs)
  const isComplete = Number.isFinite(cost.maxMs)
  return fail({
    reason: isComplete ? 'latency-too-high' : 'incomplete-propagation',
    message: `The median time from a request until every node had the value was ${formatLatency(cost.medianMs)}, and the maximum was ${formatLatency(cost.maxMs)}. They should be under ${formatTime(medianMs)} and ${formatTime(maxMs)}.`,
    at: slowest?.requestedAt,
    expected: { medianMs, maxMs },
    actual: isComplete ? { medianMs: cost.medianMs, maxMs: cost.maxMs } : undefined,
    steps: slowest === undefined ? [] : describeSlowestPath(run, slowest),
  })
}

const maxPathSteps = 30

/** Traces the value back from the last node that stored it. */
function describeSlowestPath({ index, trace }: Run, { key, requestedAt, lastNode }: Propagation): Step[] {
  const value = parseValueKey(key)
  const learned = index.replicaState.get(key)?.learned
  const path: Step[] = []
  let event = learned?.get(lastNode)
  if (event === undefined)
    path.push(step.missing(trace.end.at, `${lastNode} never stored it.`, { node: lastNode, value }))
  while (event !== undefined && path.length < maxPathSteps) {
    const cause = trace.events[event.cause ?? -1]
    const delivered = cause?.kind === 'deliver' ? index.sent[cause.message] : undefined
    path.unshift(delivered === undefined ? step.stateChanged(event) : step.received(delivered, value))
    event = delivered && learned?.get(delivered.event.src)
  }
  return [
    step.note(requestedAt, `A client broadcast ${formatValue(value)}, the slowest value.`, { value }),
    ...path,
  ]
}

function formatLatency(ms: number): string {
  return Number.isFinite(ms) ? formatTime(ms) : 'infinite'
}
