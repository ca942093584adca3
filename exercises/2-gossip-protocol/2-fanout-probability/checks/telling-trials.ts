import type { Run } from '#checks'
import { bodyText } from './fanout-requests.ts'
import { type Pool, poolsIn } from './gossip-simulated.ts'

/** What dice do less often is not taken for theirs; evidence need not be as sure as a verdict. */
export const unlikely = 1e-5

/** Where something is left to chance, and there are enough trials to see it. */
export function telling(run: Run): Pool[] {
  return poolsIn(run).filter(({ question: { nodes, fanout }, trials }) => fanout < nodes - 1 && trials >= 100)
}

export function textOf({ asked }: Pool): string {
  const [first] = asked
  return first === undefined ? 'the simulation' : bodyText(first.operation.request)
}
