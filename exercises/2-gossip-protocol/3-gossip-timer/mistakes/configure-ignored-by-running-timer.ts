import {
  cite,
  findSettingsPeriods,
  findTimerRounds,
  formatTime,
  type Mistake,
  pluralize,
  type SettingsPeriod,
} from '#checks'
import { defaults } from '../bounds.ts'
import { concernsNode, isWithin, tolerance } from '../checks/round-interval.ts'

export const configureIgnoredByRunningTimer: Mistake = {
  slug: 'configure-ignored-by-running-timer',
  title: 'The running timer keeps its old interval',
  reasons: ['early-round', 'late-round', 'missing-round'],
  cause:
    'The "configure" handler stores the new interval in a variable, but the running timer still uses the interval it was created with.',
  fix: 'Cancel the running timer and set a new one: timer.cancel(), then timer = node.every(gossip_interval_ms, round).',
  /**
   * After every change, rounds continued at an earlier interval. At least one ignored change must be an increase, to
   * rule out a program that just enforces a minimum interval.
   */
  *evidence(run, finding) {
    const rounds = findTimerRounds(run)
    const intervalsByNode = new Map<string, number[]>()
    const ignoredChanges: IgnoredChange[] = []
    for (const period of findSettingsPeriods(run, defaults)) {
      const { node, settings, isInitial } = period
      const earlier = isInitial ? [] : (intervalsByNode.get(node) ?? [])
      intervalsByNode.set(node, [...earlier, settings.intervalMs])
      const times = (rounds.get(node) ?? [])
        .filter(({ sends }) => isWithin(sends[0]?.event.id ?? 0, period))
        .map(({ at }) => at)
      if (times.length < minRounds) continue
      if (earlier.every((intervalMs) => isNear(settings.intervalMs, intervalMs))) continue
      const gaps = times.slice(1).map((at, index) => at - (times[index] ?? at))
      // Returning to an earlier interval is inconclusive: the old and new timers would look the same.
      if (gaps.every((gap) => isNear(gap, settings.intervalMs))) {
        if (earlier.some((intervalMs) => isNear(settings.intervalMs, intervalMs))) continue
        return
      }
      const oldIntervalMs = earlier.find((intervalMs) => gaps.every((gap) => isNear(gap, intervalMs)))
      if (oldIntervalMs === undefined) return
      ignoredChanges.push({ period, rounds: times.length, oldIntervalMs })
    }
    if (!ignoredChanges.some(({ period, oldIntervalMs }) => oldIntervalMs < period.settings.intervalMs))
      return
    for (const { period, rounds: roundCount, oldIntervalMs } of ignoredChanges.toReversed())
      if (concernsNode(finding, period.node))
        yield cite(
          [run.trace.events[period.start.id]],
          `At ${formatTime(period.start.at)}, ${period.node} was configured with an interval of ${period.settings.intervalMs} ms. Its next ${pluralize(roundCount, 'round')} came ${oldIntervalMs} ms apart, as before.`,
        )
  },
}

/** Fewer rounds at the old interval could be a coincidence. */
const minRounds = 3

type IgnoredChange = { period: SettingsPeriod; rounds: number; oldIntervalMs: number }

function isNear(gap: number, intervalMs: number): boolean {
  return Math.abs(gap - intervalMs) <= tolerance * intervalMs
}
