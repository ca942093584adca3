import { formatNumber } from '../format.ts'
import { chiSquareTail } from '../statistics/chi-square-tail.ts'
import { pearsonChiSquare } from '../statistics/pearson.ts'

/** So unlikely must it be that even dice show what was seen. */
export const significanceLevel = 1e-6

/** With fewer, as in a run made small, what is seen would look like bad luck. */
const leastForwards = 2000

/** What a draw that favours some places of the list comes from, in every task that draws peers. */
export const biasedShuffleMistake = {
  slug: 'biased-shuffle',
  title: 'Some places of the list are favoured',
  cause:
    'The draw is random but not even: the same places of the list come up more often than others on every node. list.sort(() => node.random() - 0.5) does so; so does a shuffle that swaps each place with any place of the whole list, or never with itself; and Math.round gives the first and the last place half a chance.',
  fix: 'Take each peer out of a copy of the list at Math.floor(node.random() * copy.length), or shuffle as Fisher and Yates did: swap each place with itself or one of the places not yet dealt with.',
}

/**
 * All nodes together drew some places of their lists much more often than others. `times` has how often each was drawn.
 * Who never draws a place draws from a part of the list only: that is another matter.
 */
export function detectPositionBias(times: readonly number[]): string | undefined {
  const total = times.reduce((sum, amount) => sum + amount, 0)
  if (total < leastForwards || times.some((amount) => amount === 0)) return undefined
  const even = total / times.length
  const statistic = pearsonChiSquare(
    times,
    times.map(() => even),
  )
  if (chiSquareTail(statistic, times.length - 1) > significanceLevel) return undefined
  const [least, most] = [Math.min(...times), Math.max(...times)]
  return `Of ${formatNumber(total)} forwards each of the ${times.length} places of the list would have about ${formatNumber(Math.round(even))}. All nodes together drew place ${times.indexOf(most) + 1} for ${formatNumber(most)} of them, and place ${times.indexOf(least) + 1} for ${formatNumber(least)}.`
}
