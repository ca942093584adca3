import type { Mistake } from '#checks'
import {
  biasedShuffleMistake,
  chiSquareTail,
  detectPositionBias,
  pearsonChiSquare,
  significanceLevel,
} from '#statistics'
import { choicesByPlace, choicesByRound } from '../checks/peer-choice.ts'
import { loadOf } from '../scenarios/load.ts'

export const biasedShuffle: Mistake = {
  ...biasedShuffleMistake,
  /** Some places are favoured, and so in every round alike: where the rounds differ, the nodes share their dice or draw by rote. */
  evidence(run) {
    const window = loadOf(run)
    const [sum] = choicesByPlace(run, window)
    if (sum === undefined) return undefined
    const seen = detectPositionBias(sum.times)
    if (seen === undefined) return undefined
    const rounds = choicesByRound(run, window)
    const unlike = rounds.reduce((all, round) => all + deviation(round, sum), 0)
    return chiSquareTail(unlike, rounds.length * (sum.cells.length - 1)) < significanceLevel
      ? undefined
      : seen
  },
}

type Drawn = { times: number[]; total: number }

/** How much one round is unlike all of them together. */
function deviation(round: Drawn, { times, total }: Drawn): number {
  if (round.total === 0) return 0
  return pearsonChiSquare(
    round.times,
    times.map((amount) => (round.total * amount) / total),
  )
}
