import type { Value } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, holds } from '../finding.ts'
import { formatList, formatOccurrences, formatTime, formatValue, pluralize } from '../format.ts'
import type { Run } from '../run.ts'
import { customEncodingNote, usesCustomEncoding } from './encoded-values.ts'
import { explainMissingValue } from './missing-values.ts'
import { getReplicaHistory, type ReplicaHistory } from './replica-history.ts'
import { getWritesByValue, type SetWorkload } from './set-workload.ts'

type Late = { value: Value; key: string; write: Operation; nodes: string[]; deadline: number }

/**
 * Every node that is up at the end knows every acknowledged value at its deadline: `withinMs` after the last
 * acknowledgement of all, or after its own last restart if that was later.
 */
export function checkConvergenceDeadline(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const { trace, index } = run
  const knowing = getReplicaHistory(run)
  const acknowledged = [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
    const write = operations.find(({ reply }) => reply?.body.type === `${workload.write}_ok`)
    return write === undefined ? [] : [{ key, write }]
  })
  const lastAt = Math.max(...acknowledged.map(({ write }) => write.reply?.at ?? 0))
  const restarted = restartsOf(run)
  const deadlineOf = (node: string) => Math.max(lastAt, restarted.get(node) ?? 0) + withinMs
  const isLate = (node: string, key: string) => {
    const deadline = deadlineOf(node)
    return !knowing
      .spans(node, key)
      .some(({ from, to }) => from.at <= deadline && (to === undefined || to.at > deadline))
  }
  const late: Late[] = []
  for (const { key, write } of acknowledged) {
    const nodes = [...index.liveNodes].filter((node) => isLate(node, key))
    const [first] = nodes
    if (first === undefined) continue
    const deadline = deadlineOf(first)
    const value = write.request[workload.field] as Value
    late.push({ value, key, write, deadline, nodes: nodes.filter((node) => deadlineOf(node) === deadline) })
  }
  const [first] = late
  if (first === undefined) return holds
  const { value, write, nodes, deadline } = first
  const [node = ''] = nodes
  const since =
    deadline === lastAt + withinMs
      ? lastValue(lastAt, write)
      : `${node} ${wasThere(run, node) ? 'restarted' : 'started'} at ${formatTime(deadline - withinMs)}`
  const others = late.length === 1 ? '' : ` (And ${pluralize(late.length - 1, 'other value')} likewise.)`
  return {
    kind: 'fails',
    at: deadline,
    message: `${formatValue(value)} was acknowledged by ${write.node} at ${formatTime(write.reply?.at ?? write.invokedAt)}; ${since}. By ${formatTime(deadline)}, ${formatTime(withinMs)} later, ${trace.plan.nodes.length === index.liveNodes.size ? 'every node' : 'every live node'} should know it, and ${formatList(nodes)} did not.${others}`,
    chain: why(run, knowing, first),
  }
}

/** When each node that came back did so for the last time. */
function restartsOf({ trace }: Run): Map<string, number> {
  const restarts = new Map<string, number>()
  for (const event of trace.events)
    if (event.kind === 'start' && event.again) restarts.set(event.node, event.at)
  return restarts
}

/** Whether a node was up when the first message arrived anywhere; one that joins late is down from the first on. */
function wasThere({ trace }: Run, node: string): boolean {
  for (const event of trace.events) {
    if (event.kind === 'deliver') return true
    if (event.kind === 'crash' && event.node === node) return false
  }
  return false
}

function lastValue(lastAt: number, write: Operation): string {
  return write.reply?.at === lastAt
    ? 'no value came after it'
    : `the last value of all was acknowledged at ${formatTime(lastAt)}`
}

function why(run: Run, knowing: ReplicaHistory, { value, key, write, nodes, deadline }: Late): string[] {
  const never = nodes.filter((node) => !run.index.replicaState.get(key)?.holders.has(node))
  if (never.length > 0) return explainMissingValue(run, value, never, write)
  const [node = ''] = nodes
  const learned = knowing.spans(node, key).find(({ from }) => from.at > deadline)?.from
  const before = run.index.serverMessages.filter(
    ({ event }) => event.dest === node && event.at < deadline && knowing.keysInMessage(event.body).has(key),
  )
  const lost = before.filter(({ deliveries }) => deliveries.length === 0).length
  const inVain = lost === before.length ? ' in vain' : lost > 0 ? `, ${lost} of them in vain` : ''
  const unsent = usesCustomEncoding(run) ? customEncodingNote : `Until then nobody had sent it to ${node}.`
  return [
    before.length === 0
      ? unsent
      : `Until then it had been sent to ${node} ${formatOccurrences(before.length)}${inVain}.`,
    ...(learned === undefined ? [] : [`${node} learned it at ${formatTime(learned.at)}.`]),
  ]
}
