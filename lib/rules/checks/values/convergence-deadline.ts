import { formatList, formatTime, formatValue } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import { isOpenAt } from '../../../simulator/trace/replica-state.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { findSettledIntervals } from '../settled-intervals.ts'
import type { Step } from '../steps.ts'
import { explainLateValue } from './late-values.ts'
import { describeOtherValues, explainMissingValue } from './missing-values.ts'
import { findWrites } from './set-workload.ts'

type Scope = 'restarted' | 'never-restarted'

/** The `judged` nodes must get the values that were acknowledged before `until`. */
type RunPart = { until: number; judged: string[]; restartTimes: Map<string, number> }

type OverdueValue = { value: Value; write: Operation; nodes: string[]; deadline: number }

/**
 * Requires every live node to have every acknowledged value at its deadline, which is `withinMs` after the run's last
 * ack or the node's last restart, whichever is later. `scope` limits it to the nodes that restarted, or to the others.
 * The same goes for each part of the run that ends with a pause of `withinMs`. Later writes don't extend a restarted
 * node's deadline for the values that were already `withinMs` old at its restart.
 */
export function checkConvergenceDeadline(
  run: Run,
  workload: SetWorkload,
  withinMs: number,
  scope?: Scope,
): Finding {
  const settled = findSettledIntervals(run, run.requests(workload.writeType), withinMs)
  const parts = [Infinity, ...settled.map(({ until }) => until)].map((until): RunPart => {
    const restartTimes = findLastRestartTimes(run, until)
    const judged = run.liveNodes.filter(
      (node) => !scope || restartTimes.has(node) === (scope === 'restarted'),
    )
    return { until, judged, restartTimes }
  })
  if (scope !== 'never-restarted') parts.push(...findRecoveries(run, withinMs))
  for (const part of parts) {
    const finding = checkPart(run, workload, withinMs, part)
    if (finding.kind === 'fails') return finding
  }
  return holds
}

/** Judges a pause of `withinMs` just before the first partition, which can't excuse a repair that was already overdue. */
export function checkConvergenceBeforePartition(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const until = Math.min(...run.partitions.map(({ from }) => from))
  const pauses = findSettledIntervals(run, run.requests(workload.writeType), withinMs)
  if (!pauses.some((pause) => pause.until === until)) return holds
  return checkPart(run, workload, withinMs, {
    until,
    judged: run.liveNodes,
    restartTimes: findLastRestartTimes(run, until),
  })
}

/** The restarts after which the node stayed up until its deadline. Recent values may not have reached its peers yet. */
function findRecoveries(run: Run, withinMs: number): RunPart[] {
  const crashes = run.events('crash')
  return run.events('start').flatMap(({ id, node, at, isRestart }) => {
    const upUntil = crashes.find((crash) => crash.node === node && crash.id > id)?.at ?? run.endsAt
    if (!isRestart || upUntil <= at + withinMs) return []
    return { until: at - withinMs, judged: [node], restartTimes: new Map([[node, at]]) }
  })
}

function checkPart(run: Run, workload: SetWorkload, withinMs: number, part: RunPart): Finding {
  const { until, judged, restartTimes } = part
  const history = run.replicas
  const acknowledged = [...findWrites(run, workload)].flatMap(([value, operations]) => {
    const writes = operations.filter(
      ({ reply }) => reply?.body.type === `${workload.writeType}_ok` && reply.at < until,
    )
    return writes[0] === undefined ? [] : [{ value, write: writes[0], writes }]
  })
  const lastAckAt = Math.max(
    ...acknowledged.flatMap(({ writes }) => writes.map(({ reply }) => reply?.at ?? 0)),
  )
  const getDeadline = (node: string) => Math.max(lastAckAt, restartTimes.get(node) ?? 0) + withinMs
  const isLate = (node: string, value: Value) => {
    const deadline = getDeadline(node)
    return !history.spansOf(node, value).some((span) => isOpenAt(span, deadline))
  }
  const overdue: OverdueValue[] = []
  for (const { value, write } of acknowledged) {
    const nodes = judged.filter((node) => isLate(node, value))
    const [first] = nodes
    if (first === undefined) continue
    const deadline = getDeadline(first)
    overdue.push({
      value,
      write,
      deadline,
      nodes: nodes.filter((node) => getDeadline(node) === deadline),
    })
  }
  const [first] = overdue
  if (first === undefined) return holds
  const { value, nodes, deadline } = first
  const [node = ''] = nodes
  const nodeStart = wasUpInitially(run, node) ? 'restart' : 'join'
  const start = deadline === lastAckAt + withinMs ? 'write' : nodeStart
  const since = start === 'write' ? 'the last acknowledged write' : `${node} ${start}ed`
  const otherValues = describeOtherValues(overdue.length)
  return fail({
    reason: `not-converged-after-${start}`,
    message:
      `${formatList(nodes)} didn't have value ${formatValue(value)} at the deadline of ${formatTime(deadline)}, ` +
      `which is ${formatTime(withinMs)} after ${since}.${otherValues}`,
    at: deadline,
    value,
    nodes,
    steps: explainOverdueValue(run, first),
  })
}

function findLastRestartTimes(run: Run, until: number): Map<string, number> {
  const restarts = run.events('start').filter(({ isRestart, at }) => isRestart && at < until)
  return new Map(restarts.map(({ node, at }) => [node, at]))
}

/** A late join is simulated as a crash before the run's first delivery. */
function wasUpInitially({ trace }: Run, node: string): boolean {
  for (const event of trace.events) {
    if (event.kind === 'deliver') return true
    if (event.kind === 'crash' && event.node === node) return false
  }
  return false
}

function explainOverdueValue(run: Run, { value, write, nodes, deadline }: OverdueValue): Step[] {
  const missing = nodes.filter((node) => run.replicas.nodesMissing(value).includes(node))
  if (missing.length > 0) return explainMissingValue(run, value, missing, write, deadline)
  const spans = nodes.flatMap((node) => run.replicas.spansOf(node, value))
  const arrivals = spans.map(({ startEvent }) => startEvent).filter(({ at }) => at > deadline)
  return explainLateValue(run, write, arrivals, deadline)
}
