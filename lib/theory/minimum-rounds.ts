import { computeDelivery, type DeliveryStats } from './delivery.ts'
import { meetsTarget, type ReachGoal } from './minimum-fanout.ts'

/** The fewest rounds that reach everybody surely enough, null when none do; `delivery` is by some rounds, them included. */
export type MinRoundsResult = {
  minRounds: number | null
  method: 'exact' | 'hybrid'
  delivery: DeliveryStats
}

/** Shown where no number of rounds does. */
const someRounds = 16

/** More rounds than anybody waits for. */
const patience = 4096

/** Looks at no more than `mostRounds`. */
export function findMinRounds(
  question: Omit<ReachGoal, 'rounds'> & { fanout: number },
  mostRounds = patience,
): MinRoundsResult {
  const { model, target } = question
  const by = (rounds: number): Omit<MinRoundsResult, 'minRounds'> => {
    const delivery = computeDelivery(question, model, rounds, 'exact')
    if (delivery !== undefined) return { delivery, method: 'exact' }
    return { delivery: computeDelivery(question, model, rounds, 'hybrid'), method: 'hybrid' }
  }
  const nothingArrives = question.fanout === 0 || question.loss === 1
  if (nothingArrives || (model === 'once' && !reachedInTheEnd(question))) {
    const found = by(someRounds)
    return { minRounds: meetsTarget(found.delivery.reach, target) ? 0 : null, ...found }
  }
  const sketch = computeDelivery(question, model, mostRounds, 'sketch')
  const guess = sketch.byRound.findIndex((reach) => meetsTarget(reach, target))
  for (let rounds = guess < 0 ? mostRounds : guess + 1; ; rounds = Math.min(mostRounds, 2 * rounds)) {
    const found = by(rounds)
    const index = found.delivery.byRound.findIndex((reach) => meetsTarget(reach, target))
    if (index >= 0) return { minRounds: index, ...found }
    if (rounds === mostRounds) return { minRounds: null, ...found }
  }
}

/** Where each sends but once it comes to an end, and no more rounds make it better. */
function reachedInTheEnd(question: Omit<ReachGoal, 'rounds'> & { fanout: number }): boolean {
  const end =
    computeDelivery(question, 'once', 'inf', 'exact') ?? computeDelivery(question, 'once', 'inf', 'hybrid')
  return meetsTarget(end.reach, question.target)
}
