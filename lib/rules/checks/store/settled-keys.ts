// Each key of a store has its own convergence deadlines, so writes to other keys never excuse a late one.
import { countPrefix, groupBy } from '../../../common/collections.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { StoreWrite } from '../../../simulator/trace/writes.ts'
import type { Run } from '../run.ts'
import { getStoreHistory } from './history.ts'

/** The first time after a write at which the network has been free of these faults for `withinMs`. */
export function findKeyDeadline(writtenAt: number, faults: { from: number; to: number }[], withinMs: number) {
  let deadline = writtenAt + withinMs
  for (const { from, to } of faults.toSorted((a, b) => a.from - b.from))
    if (from <= deadline) deadline = Math.max(deadline, to + withinMs)
  return deadline
}

/** An interval in which all nodes must agree on a key: from a deadline until the key's next write, or the end of the run. */
export type SettledKey<Write = StoreWrite> = {
  key: string
  isObserved: boolean
  /** The writes to the key so far, in order of arrival. */
  writes: Write[]
  /** The writes since the key last settled. */
  recentWrites: Write[]
  deadline: number
  /** The first event of the interval, and the first one after it. */
  fromId: number
  toId: number
  /** The clients' reads of the key in the interval. */
  reads: Operation[]
}

type DeadlineRule = {
  withinMs: number
  /** How much of that time may have message loss. */
  lossyMs: number
}

/** Observed keys come first, because their failures can be explained without another run. */
export function listSettledKeys<Write extends StoreWrite>(
  run: Run,
  allWrites: Write[],
  { withinMs, lossyMs }: DeadlineRule,
): SettledKey<Write>[] {
  const { plan, events } = run.trace
  const losses = plan.faults.flatMap((fault) =>
    fault.kind === 'loss' ? { from: fault.from, to: fault.to - lossyMs } : [],
  )
  const faults = [...run.partitions, ...losses]
  // A plan that drops a chosen message has no loss fault to say when that stops.
  const dropsChosenMessage = Object.values(plan.deliveryDelays ?? {}).some((delays) => delays.length === 0)
  if (dropsChosenMessage) faults.push({ from: 0, to: plan.faultFreeAt ?? 0 })
  const readsByKey = groupBy(run.requests(plan.observe?.request.type ?? ''), ({ request }) => request.key)
  const ordered = allWrites.toSorted((a, b) => a.received.id - b.received.id)
  const settled: SettledKey<Write>[] = []
  for (const [key, keyWrites] of groupBy(ordered, ({ key }) => key)) {
    const isObserved = getStoreHistory(run).observedKeys.includes(key)
    let settledCount = 0
    for (const [index, { received }] of keyWrites.entries()) {
      const next = keyWrites[index + 1]?.received
      const deadline = findKeyDeadline(received.at, faults, withinMs)
      if (next ? next.at <= deadline : run.endsAt < deadline) continue
      const fromId = countPrefix(events, ({ at }) => at <= deadline)
      const toId = next?.id ?? events.length
      const reads = (readsByKey.get(key) ?? []).filter(
        ({ sent, reply }) => reply && sent.event.at >= deadline && (sent.reply?.event.id ?? toId) < toId,
      )
      const writes = keyWrites.slice(0, index + 1)
      const recentWrites = writes.slice(settledCount)
      settled.push({ key, isObserved, writes, recentWrites, deadline, fromId, toId, reads })
      settledCount = writes.length
    }
  }
  return settled.sort((a, b) => Number(b.isObserved) - Number(a.isObserved))
}
