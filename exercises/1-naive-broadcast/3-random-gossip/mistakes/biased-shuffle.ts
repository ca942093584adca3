import { cite, type Mistake } from '#checks'
import {
  biasedShuffleMistake,
  chiSquareTail,
  detectPositionBias,
  pearsonChiSquare,
  significanceLevel,
} from '#statistics'
import { isForward } from '#trace'
import { countByRound, countPooled, type Histogram } from '../checks/peer-choice.ts'
import { getLoadWindow } from '../scenarios/load.ts'

export const biasedShuffle: Mistake = {
  ...biasedShuffleMistake,
  /** The bias must be the same in every round. If it varies, the cause is a shared seed or round-robin selection. */
  *evidence(run) {
    const window = getLoadWindow(run)
    const pooled = countPooled(run, window)
    if (pooled.rounds.length === 0) return
    const bias = detectPositionBias(pooled.counts)
    if (bias === undefined) return
    const rounds = countByRound(run, window)
    const statistic = rounds.reduce((sum, round) => sum + chiSquareAgainstPool(round, pooled), 0)
    const p = chiSquareTail(statistic, rounds.length * (pooled.counts.length - 1))
    if (p < significanceLevel) return
    // Any forward in the window is part of the biased sample.
    for (const sent of run.index.serverMessages)
      if (isForward(sent) && sent.event.at >= window.from) yield cite([sent], bias)
  },
}

function chiSquareAgainstPool(round: Histogram, pooled: Histogram): number {
  if (round.total === 0) return 0
  const expected = pooled.counts.map((count) => (round.total * count) / pooled.total)
  return pearsonChiSquare(round.counts, expected)
}
