import {
  type Finding,
  fail,
  findPartitions,
  formatOccurrences,
  getWritesByValue,
  holds,
  type PartitionInterval,
  pluralize,
  type Run,
  runEndTime,
  type SetWorkload,
  type Step,
  step,
} from '#checks'
import type { SentMessage } from '#trace'
import { findBusiestWindow } from './busiest-window.ts'

const secondMs = 1000

/** During a partition, limits each node's messages per second (replies included) from `settleMs` after the last write. */
export function checkPartitionTraffic(
  run: Run,
  workload: SetWorkload,
  { limit, settleMs }: { limit: number; settleMs: number },
): Finding {
  const writesByValue = [...getWritesByValue(run, workload).values()]
  const writeTimes = writesByValue.flat().map(({ invokedAt }) => invokedAt)
  for (const partition of findPartitions(run)) {
    for (const { from, to } of findIdleIntervals(partition, runEndTime(run), writeTimes, settleMs)) {
      for (const node of run.trace.plan.nodes) {
        const sent = run.index.serverMessages.filter(
          ({ event }) => event.src === node && event.at >= from && event.at < to,
        )
        const busiest = findBusiestWindow(sent, secondMs)
        if (busiest.total <= limit) continue
        const valueCount = writesByValue.filter(([first]) => (first?.invokedAt ?? 0) < busiest.from).length
        return fail({
          reason: 'traffic-during-partition',
          message: `${node} sent ${pluralize(busiest.total, 'message')} in one second during the partition "${partition.name}". Once writes stop, the limit is ${limit}, however many values are pending.`,
          at: busiest.from,
          expected: limit,
          actual: busiest.total,
          steps: [
            step.note(
              Math.max(0, from - settleMs),
              `Clients had stopped after broadcasting ${pluralize(valueCount, 'value')}.`,
            ),
            describeMostFrequent(busiest.messages),
          ],
        })
      }
    }
  }
  return holds
}

/** The parts of a partition that come at least `settleMs` after the latest write. */
function findIdleIntervals(
  partition: PartitionInterval,
  endAt: number,
  writeTimes: number[],
  settleMs: number,
) {
  const until = Math.min(partition.to, endAt)
  const earlierWrites = writeTimes.filter((at) => at < until).sort((a, b) => a - b)
  const starts = [partition.from - settleMs, ...earlierWrites]
  return starts
    .map((at, index) => ({
      from: Math.max(partition.from, at + settleMs),
      to: Math.min(until, starts[index + 1] ?? until),
    }))
    .filter(({ from, to }) => to > from)
}

function describeMostFrequent(messages: SentMessage[]): Step {
  const counts = new Map<string, number>()
  const tallies = messages.map(({ event }) => {
    const key = `${event.dest} ${event.body.type}`
    const count = (counts.get(key) ?? 0) + 1
    counts.set(key, count)
    return { event, count }
  })
  const { event, count } = tallies.reduce((max, next) => (next.count > max.count ? next : max))
  return step.event(
    event,
    `${event.src} sent "${event.body.type}" to ${event.dest} ${formatOccurrences(count)} in that second.`,
  )
}
