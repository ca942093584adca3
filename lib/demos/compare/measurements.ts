import type { Run } from '../../grading/checks/run.ts'
import { getReplicaHistory } from '../../grading/checks/values/replica-history.ts'
import { getWritesByValue, type SetWorkload } from '../../grading/checks/values/set-workload.ts'
import { envelopeBytes } from '../../simulator/trace/metrics.ts'

/** Messages between nodes, including replies, per acknowledged value. */
export function messagesPerValue(run: Run, workload: SetWorkload): number {
  return run.index.serverMessages.length / findAckedWrites(run, workload).length
}

/** JSON bytes sent between nodes per acknowledged value. */
export function bytesPerValue(run: Run, workload: SetWorkload): number {
  return bytesBetween(run, 0, Number.POSITIVE_INFINITY) / findAckedWrites(run, workload).length
}

export function bytesPerNodeSecond(run: Run, from: number, to: number): number {
  return bytesBetween(run, from, to) / run.trace.plan.nodes.length / ((to - from) / 1000)
}

/** Bytes sent between `from` and convergence, or undefined if the nodes never converge. */
export function bytesToConverge(run: Run, workload: SetWorkload, from: number): number | undefined {
  const convergedAt = findConvergenceTime(run, workload)
  return convergedAt === undefined ? undefined : bytesBetween(run, from, convergedAt)
}

/**
 * Milliseconds for a value to spread from its first node to `fraction` of the live nodes, as the median or maximum
 * over all acknowledged values. Undefined if that value never spread that far.
 */
export function timeToCoverage(
  run: Run,
  workload: SetWorkload,
  fraction: number,
  statistic: 'median' | 'worst',
): number | undefined {
  const { liveNodes, replicaState } = run.index
  const targetCount = Math.ceil(fraction * liveNodes.size)
  const times = findAckedWrites(run, workload)
    .map(({ key }) => {
      const arrivalTimes = [...(replicaState.get(key)?.learned ?? [])]
        .map(([, { at }]) => at)
        .sort((a, b) => a - b)
      return (arrivalTimes[targetCount - 1] ?? Number.POSITIVE_INFINITY) - (arrivalTimes[0] ?? 0)
    })
    .sort((a, b) => a - b)
  const time = statistic === 'median' ? times[Math.floor(times.length / 2)] : times.at(-1)
  return time === undefined || !Number.isFinite(time) ? undefined : time
}

/** Acknowledged values that a live node lacks at the end. */
export function countLostValues(run: Run, workload: SetWorkload): number {
  return findMissingCopies(run, workload).filter((nodes) => nodes.length > 0).length
}

/** Counts the (value, live node) pairs that are missing at the end. */
export function countMissingCopies(run: Run, workload: SetWorkload): number {
  return findMissingCopies(run, workload).flat().length
}

/** For each acknowledged value, lists the live nodes that lack it at the end. */
function findMissingCopies(run: Run, workload: SetWorkload): string[][] {
  const { liveNodes, replicaState } = run.index
  return findAckedWrites(run, workload).map(({ key }) =>
    [...liveNodes].filter((node) => !replicaState.get(key)?.holders.has(node)),
  )
}

/** Milliseconds from the last write, heal or restart to convergence. Undefined if the nodes never converge. */
export function timeToConverge(run: Run, workload: SetWorkload): number | undefined {
  const convergedAt = findConvergenceTime(run, workload)
  if (convergedAt === undefined) return undefined
  const lastWrite = Math.max(...findAckedWrites(run, workload).map(({ at }) => at))
  const recoveryTimes = run.trace.events.flatMap((event) =>
    event.kind === 'heal' || (event.kind === 'start' && event.again) ? [event.at] : [],
  )
  return Math.max(0, convergedAt - Math.max(lastWrite, ...recoveryTimes))
}

/** The time after which every live node always holds every acknowledged value. */
function findConvergenceTime(run: Run, workload: SetWorkload): number | undefined {
  const history = getReplicaHistory(run)
  const arrivalTimes = findAckedWrites(run, workload).flatMap(({ key }) =>
    [...run.index.liveNodes].map((node) => {
      const last = history.spans(node, key).at(-1)
      return last === undefined || last.endEvent !== undefined ? Number.POSITIVE_INFINITY : last.startEvent.at
    }),
  )
  const latest = Math.max(...arrivalTimes)
  return Number.isFinite(latest) ? latest : undefined
}

function findAckedWrites(run: Run, workload: SetWorkload): { key: string; at: number }[] {
  return [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
    const ack = operations.find(
      (operation) => operation.reply?.body.type === `${workload.writeType}_ok`,
    )?.reply
    return ack === undefined ? [] : [{ key, at: ack.at }]
  })
}

function bytesBetween({ index }: Run, from: number, to: number): number {
  let bytes = 0
  for (const { event } of index.serverMessages)
    if (from <= event.at && event.at <= to) bytes += envelopeBytes(event.src, event.dest, event.body)
  return bytes
}
