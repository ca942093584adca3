import { cite, findSettingsPeriods, findTimerRounds, formatTime, type Mistake, pluralize } from '#checks'
import { defaults } from '../bounds.ts'
import { concernsNode, findSteadyIntervals, isWithin } from '../checks/round-interval.ts'

export const leakedTimers: Mistake = {
  slug: 'timer-drift-pileup',
  title: 'Leaked timers',
  cause:
    'After each round or "configure" request, the node starts a new timer without canceling the old one. All the timers keep firing, so rounds become more and more frequent.',
  fix: "Use a single timer. Keep the result of node.every and cancel it before starting another. Don't start timers inside a round.",
  /**
   * A node started at one round per interval and later ran far more, although its interval was never shortened.
   * Only steady-state windows count, unless the traffic got the run stopped early.
   */
  *evidence(run, finding) {
    if (finding !== undefined && finding.reason !== 'early-round') return
    const steadyIntervals = findSteadyIntervals(run)
    const rounds = findTimerRounds(run)
    const periods = findSettingsPeriods(run, defaults)
    const peerCount = run.trace.plan.nodes.length - 1
    for (const node of run.trace.plan.nodes.filter((other) => concernsNode(finding, other))) {
      const nodePeriods = periods.filter((period) => period.node === node)
      const shortest = Math.min(...nodePeriods.map(({ settings }) => settings.intervalMs))
      const [start] = nodePeriods
      if (start === undefined || shortest < start.settings.intervalMs) continue
      // Ignore partial rounds, which indicate a different mistake.
      const times = (rounds.get(node) ?? [])
        .filter(({ sends, peers }) => {
          const period = nodePeriods.find((candidate) => isWithin(sends[0]?.event.id ?? 0, candidate))
          return peers.length >= Math.min(period?.settings.fanout ?? 1, peerCount)
        })
        .map(({ at }) => at)
      const startupEnd = start.start.at + startupIntervals * shortest
      const startupRounds = times.filter((at) => at <= startupEnd)
      if (startupRounds.length !== 1) continue
      const windowMs = windowIntervals * shortest
      const isSteady = (from: number) =>
        run.trace.end.kind === 'capped' ||
        steadyIntervals.some((idle) => from >= idle.from && from + windowMs <= idle.to)
      const burst = times
        .map((from) => ({ from, count: times.filter((at) => at >= from && at < from + windowMs).length }))
        .find(({ from, count }) => count >= minRounds && isSteady(from))
      if (burst === undefined) continue
      const firstRound = rounds.get(node)?.find(({ at }) => at === burst.from)
      yield cite(
        firstRound?.sends ?? [],
        `${node}'s interval was never below ${shortest} ms. It ran ${pluralize(startupRounds.length, 'round')} by ${formatTime(startupEnd)}, but ${pluralize(burst.count, 'round')} in the ${windowIntervals} intervals from ${formatTime(burst.from)} to ${formatTime(burst.from + windowMs)}.`,
      )
    }
  },
}

/** The window is long enough for timer jitter to average out. */
const windowIntervals = 10

/** Two timers produce about 20 rounds per window, which jitter alone can't explain. */
const minRounds = 18

/** A single timer fires exactly once in this many intervals after startup. */
const startupIntervals = 1.5
