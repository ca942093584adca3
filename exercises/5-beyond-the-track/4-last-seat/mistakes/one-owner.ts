import { cite, type Mistake, pluralize } from '#checks'
import { countSeats, findInitialShares } from '../checks/seats.ts'

export const oneOwner: Mistake = {
  slug: 'one-owner',
  title: 'One node owns all seats',
  cause: "One node starts with every seat, so nodes that are partitioned from it can't sell.",
  fix: 'Give each node an even share when the sale opens, so that every side of a partition has seats.',
  *evidence(run, finding) {
    const [owner, other] = findInitialShares(run)
    if (finding?.reason !== 'share-unsold-in-partition' || other !== undefined) return
    const rejection = run.trace.events[finding.steps.at(-1)?.eventId ?? -1]
    if (owner?.amount === countSeats(run) && owner.amount > 1)
      yield cite(
        [rejection],
        `${owner.node} started with all ${pluralize(owner.amount, 'seat')}, so the other side of the partition had none to sell.`,
      )
  },
}
