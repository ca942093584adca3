import {
  findSettingsPeriods,
  findTimerRounds,
  formatTime,
  type Mistake,
  pluralize,
  type SettingsPeriod,
} from '#checks'
import { defaults } from '../bounds.ts'
import { isWithin, tolerance } from '../checks/round-interval.ts'

export const configureIgnoredByRunningTimer: Mistake = {
  slug: 'configure-ignored-by-running-timer',
  title: 'The running timer keeps its old interval',
  cause:
    'The handler of "configure" stores the new interval in a variable. A timer that runs already was given the old one, and goes on with it.',
  fix: 'Cancel the running timer and set a new one: timer.cancel(), then timer = node.every(gossip_interval_ms, round).',
  /**
   * After every `configure` that changed its interval a node's rounds went on, each of them, at one that it had had
   * before, and one of these was the shorter: who takes no interval below some least one hears of a longer one.
   */
  evidence(run) {
    const rounds = findTimerRounds(run)
    const before = new Map<string, number[]>()
    const deaf: Deaf[] = []
    for (const stretch of findSettingsPeriods(run, defaults)) {
      const { node, settings, isInitial } = stretch
      const earlier = isInitial ? [] : (before.get(node) ?? [])
      before.set(node, [...earlier, settings.intervalMs])
      const times = (rounds.get(node) ?? [])
        .filter(({ sends }) => isWithin(sends[0]?.event.id ?? 0, stretch))
        .map(({ at }) => at)
      if (times.length < leastRounds) continue
      if (earlier.every((intervalMs) => isNear(settings.intervalMs, intervalMs))) continue
      const gaps = times.slice(1).map((at, index) => at - (times[index] ?? at))
      // Set back to an interval of old, it keeps that and the new one alike.
      if (gaps.every((gap) => isNear(gap, settings.intervalMs))) {
        if (earlier.some((intervalMs) => isNear(settings.intervalMs, intervalMs))) continue
        return undefined
      }
      const old = earlier.find((intervalMs) => gaps.every((gap) => isNear(gap, intervalMs)))
      if (old === undefined) return undefined
      deaf.push({ stretch, rounds: times.length, old })
    }
    const longer = deaf.find(({ stretch, old }) => old < stretch.settings.intervalMs)
    if (longer === undefined) return undefined
    const { stretch, rounds: many, old } = longer
    return `At ${formatTime(stretch.from.at)} ${stretch.node} was configured to an interval of ${stretch.settings.intervalMs} ms. Its next ${pluralize(many, 'round')} came ${old} ms apart, as before.`
  },
}

/** Rounds that must have followed each other in the old rhythm; fewer may be chance. */
const leastRounds = 3

type Deaf = { stretch: SettingsPeriod; rounds: number; old: number }

function isNear(gap: number, intervalMs: number): boolean {
  return Math.abs(gap - intervalMs) <= tolerance * intervalMs
}
