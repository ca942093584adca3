import type { Mistake } from '#checks'
import { answersBy } from '../checks/answered-fanouts.ts'
import { smallest } from '../checks/smallest-fanout.ts'

export const nInsteadOfNMinus1: Mistake = {
  slug: 'n-instead-of-n-minus-1',
  title: 'A node is counted among those it may tell',
  cause: 'The formula divides by the number of nodes. A node tells others only, of which there is one less.',
  fix: 'Divide by nodes - 1: the miss is (1 - K/(N - 1))^R.',
  /** The fanouts are those of a node that may also tell itself. */
  evidence(run) {
    return answersBy(run, '(1 − K/N)^R, with N in place of N − 1,', (question) =>
      smallest(question, (fanout) => (1 - fanout / question.nodes) ** question.rounds),
    )
  },
}
