import { averageSamples } from '../../common/collections.ts'
import { studentInterval } from '../../theory/statistics/mean-interval.ts'
import type { ComparisonMetric } from './comparison.ts'

/** One contender's result on each seed. Null if the measured event never happened. */
export type Samples = readonly (number | null)[]

/** Results this close count as a tie. */
const tieRatio = 1.05

/** How many times the winner's result a loser's must be. Shorter field names alone could save a third of the bytes. */
const minRatios: Record<ComparisonMetric['unit'], number> = { count: tieRatio, ms: tieRatio, bytes: 1.5 }

/**
 * The smallest group of nearly tied contenders that all clearly beat all the others, where lower is better. Empty if there is no
 * such group. Every contender must have run the same seeds, at least five.
 */
export function findWinners<Entry extends { samples: Samples }>(
  entries: readonly Entry[],
  unit: ComparisonMetric['unit'],
): Entry[] {
  const getMean = ({ samples }: Entry) => averageSamples(samples) ?? Number.MAX_VALUE
  const ranked = entries.toSorted((a, b) => getMean(a) - getMean(b))
  for (let count = 1; count < ranked.length; count++) {
    const leaders = ranked.slice(0, count)
    const others = ranked.slice(count)
    // Naming a leader that is far behind another one would suggest a tie.
    const means = leaders.map(getMean)
    if (Math.max(...means) > tieRatio * Math.min(...means)) break
    if (leaders.every((a) => others.every((b) => clearlyBeats(a.samples, b.samples, minRatios[unit]))))
      return entries.filter((entry) => leaders.includes(entry))
  }
  return []
}

/** Requires a margin, no loss on any seed, and a paired 95% interval that excludes a tie. */
function clearlyBeats(winner: Samples, loser: Samples, minRatio: number): boolean {
  const winnerMean = averageSamples(winner)
  const loserMean = averageSamples(loser)
  if (winnerMean === null) return false
  if (loserMean === null) return loser.every((sample) => sample === null)
  const leads = winner.map((sample, run) => Number(loser[run]) - Number(sample))
  return (
    loserMean > minRatio * winnerMean && leads.every((lead) => lead >= 0) && studentInterval(leads).low > 0
  )
}
