import { computeReachCurves, type ReachCurve } from '../../../theory/reach-curves.ts'
import type { ReachChartAxis } from '../../text/epidemic/reach-chart.ts'

/** How K grows with the number of nodes: what the learner may take it for, what was chosen, and the curves that tell. */
export type Guess = {
  curves: ReachCurve[]
  /** Ascending; one of them is right. */
  choices: number[]
  chosen: number | undefined
  across: ReachChartAxis
}

export type GuessAction = { kind: 'guess-choose'; choice: number } | { kind: 'guess-across' }

export function openGuess(): Guess {
  const curves = computeReachCurves()
  const [few, many] = [curves.at(0) as ReachCurve, curves.at(-1) as ReachCurve]
  const growth = many.nodes / few.nodes
  // As if K did not grow at all, or with the root, or in proportion.
  const wrong = [few.minFanout, Math.round(few.minFanout * Math.sqrt(growth)), few.minFanout * growth]
  const choices = [...wrong, many.minFanout].sort((a, b) => a - b)
  return { curves, choices, chosen: undefined, across: 'K' }
}

export function reduceGuess(guess: Guess, action: GuessAction): Guess {
  switch (action.kind) {
    case 'guess-choose':
      return { ...guess, chosen: guess.choices[action.choice] }
    case 'guess-across':
      return { ...guess, across: guess.across === 'K' ? 'K - ln N' : 'K' }
  }
}
