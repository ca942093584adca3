import type { Mistake, Run } from '#checks'
import { clashesIn, clashText, type Digested, digestsOf } from '../checks/digests.ts'

export const orderDependentDigest: Mistake = {
  slug: 'order-dependent-digest',
  title: 'The digest depends on the order of arrival',
  cause:
    'The same values, come in another order, give another digest. Two nodes get them in different orders, so their digests may differ for ever.',
  fix: 'Sort before you hash, by a text that tells values apart, such as JSON.stringify(value): a bare sort() takes 1 and "1" for equal, and leaves them as they came. Or combine one hash for each value, by an exclusive or or a sum of whole numbers; a sum of fractions rounds otherwise in another order.',
  supersedes: ['always-full-state'],
  /**
   * Nodes to which the same values came, each once and from clients alone, answered different digests where the orders
   * differ, and equal ones where they do not: so it is the order, and neither a repetition nor which node it is.
   */
  evidence(run) {
    const digested = digestsOf(run).filter((one) => heldAsTold(run, one))
    const clash = clashesIn(digested).find(
      ({ kind, one, other }) => kind === 'same-set' && order(one) !== order(other),
    )
    if (clash === undefined) return undefined
    const alike = digested.flatMap((one, place) =>
      digested
        .slice(place + 1)
        .filter((other) => one.node !== other.node && one.values.length > 1 && order(one) === order(other))
        .map((other) => JSON.stringify(one.digest) === JSON.stringify(other.digest)),
    )
    return alike.length > 0 && alike.every(Boolean) ? clashText(clash) : undefined
  },
}

const order = ({ values }: Digested) => JSON.stringify(values)

/** Whether all that a node held had come by broadcasts, each value by one, and nothing else had come. */
function heldAsTold({ index }: Run, { node, id, values }: Digested): boolean {
  const came = index.sent.filter(
    ({ event, deliveries }) =>
      event.dest === node &&
      deliveries.some((arrival) => arrival.id < id) &&
      !['digest', 'read'].includes(event.body.type),
  )
  const told = came.map(({ event }) => event.body.type === 'broadcast' && event.body.message)
  return JSON.stringify(told) === JSON.stringify(values)
}
