import { cite, format, type Mistake, pairwise, type Violation } from '#checks'
import { fireAndForget, noTimer, sequentialRpcs } from '#mistakes'
import { getTimerStartMs } from '#trace'
import { getPeriods, tolerance } from './checks.ts'

/** The rounds needed to recognize a schedule. Fewer could fit by coincidence. */
const minRounds = 3

const isNear = (gap: number, intervalMs: number) => Math.abs(gap - intervalMs) <= tolerance * intervalMs

const isAbout = (finding: Violation | undefined, node: string) =>
  finding?.steps.some((step) => step.node === node) ?? true

export const mistakes: Mistake[] = [
  { ...noTimer, reasons: ['late-round', 'missing-round'] },
  { ...sequentialRpcs, reasons: ['triggered-by-peer', 'wrong-round-size'] },
  {
    slug: 'stale-interval',
    title: 'Rounds continue at the old interval',
    cause:
      'The "configure" handler may leave the old timer running, or a later timer may use the old interval.',
    fix: 'Check that "configure" cancels the timer, and that every later timer uses the new gossip_interval_ms.',
    reasons: ['early-round', 'late-round', 'missing-round'],
    /**
     * After every change, rounds continued at an earlier interval. At least one ignored change must be an increase, to
     * rule out a program that just enforces a minimum interval.
     */
    *evidence(run, finding) {
      const ignored = []
      let intervals: number[] = []
      for (const period of getPeriods(run)) {
        const { start, intervalMs, ticks } = period
        const earlier = start.kind === 'start' ? [] : intervals
        intervals = [...earlier, intervalMs]
        if (ticks.length < minRounds || earlier.every((old) => isNear(intervalMs, old))) continue
        const ticksEvery = (ms: number) => pairwise(ticks).every(([a, b]) => isNear(b.at - a.at, ms))
        // Returning to an earlier interval is inconclusive: the old and new timers would look the same.
        if (ticksEvery(intervalMs) && earlier.some((old) => isNear(intervalMs, old))) continue
        const oldMs = earlier.find(ticksEvery)
        if (ticksEvery(intervalMs) || oldMs === undefined) return
        ignored.unshift({ ...period, oldMs })
      }
      if (!ignored.some(({ oldMs, intervalMs }) => oldMs < intervalMs)) return
      for (const { node, start, intervalMs, ticks, oldMs } of ignored) {
        const text =
          `At ${format.time(start.at)}, ${node} was configured with an interval of ${intervalMs} ms. ` +
          `Its next ${format.count(ticks.length, 'round')} came ${oldMs} ms apart, as before.`
        if (isAbout(finding, node)) yield cite([start], text)
      }
    },
  },
  {
    slug: 'leaked-timers',
    title: 'Rounds run on both the old and the new schedule',
    cause:
      'On "configure", the node may start a new timer without canceling the old one. ' +
      'Both timers then keep firing.',
    fix: 'Check that "configure" cancels the running timer before it starts another, and that no round starts a timer.',
    reasons: ['early-round'],
    /** After `configure`, the old series of rounds kept its schedule, and all other rounds formed a new series. */
    *evidence(run, finding) {
      for (const [old, { node, start, end, intervalMs, ticks }] of pairwise(getPeriods(run))) {
        const wasRegular = pairwise(old.ticks).every(([a, b]) => isNear(b.at - a.at, old.intervalMs))
        if (start.kind === 'start' || !wasRegular || !isAbout(finding, node)) continue
        const findSeries = (from: number, everyMs: number) => {
          const series = ticks.filter(
            ({ at }) => Math.abs(at - from - Math.round((at - from) / everyMs) * everyMs) < 1,
          )
          return series.length >= Math.max(minRounds, (end.at - start.at) / everyMs - 2) ? series : []
        }
        const leaked = findSeries(
          getTimerStartMs(run.plan, node, (old.ticks.at(-1) ?? old.start).at),
          old.intervalMs,
        )
        const [first, ...others] = ticks.filter((tick) => !leaked.includes(tick))
        const renewed = first ? findSeries(first.at, intervalMs) : []
        if (leaked.length === 0 || renewed.length === 0 || others.some((tick) => !renewed.includes(tick)))
          continue
        const roundCount = format.count(ticks.length, 'round')
        const text =
          `At ${format.time(start.at)}, ${node} started a ${intervalMs} ms timer, ` +
          `but ${leaked.length} of its next ${roundCount} stayed on the earlier ${old.intervalMs} ms schedule.`
        yield cite([start], text)
      }
    },
  },
  fireAndForget,
]
