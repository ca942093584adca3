import type { Mistake } from '#checks'
import { answered, enough, most } from '../checks/answered-fanouts.ts'
import { bodyText, type Calculation } from '../checks/fanout-requests.ts'

export const offByOneK: Mistake = {
  slug: 'off-by-one-k',
  title: 'The fanout is off by one',
  cause:
    'The loop goes one step further than the first fanout that meets the target, or stops one before it. Often the counter is increased once more after the test.',
  fix: 'Return the very fanout for which the test holds, and check by hand: it holds there, and not for one less.',
  /** All fanouts are one too large, or all are one too small, as far as they can be. */
  evidence(run) {
    const all = answered(run)
    if (all.length < enough) return undefined
    for (const step of [1, -1]) {
      const off = all.filter(({ said, right }) => said === right + step)
      const clamped = all.filter(({ said, right, question }) => said === right && isEnd(right, question))
      const [first] = off
      if (first === undefined || off.length + clamped.length < most * all.length) continue
      const size = step === 1 ? 'larger' : 'smaller'
      return `Of ${all.length} fanouts ${off.length} are one ${size} than they should be: for ${bodyText(first.operation.request)} the answer was ${first.said}, and ${first.right} is right.`
    }
    return undefined
  },
}

function isEnd(fanout: number, { nodes }: Calculation): boolean {
  return fanout === 1 || fanout === nodes - 1
}
