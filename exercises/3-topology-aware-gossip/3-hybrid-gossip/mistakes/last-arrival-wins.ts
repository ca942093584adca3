import {
  type FirstArrival,
  findValuesInBody,
  formatTime,
  formatType,
  formatValue,
  type Mistake,
  type Run,
  treeMessageType,
} from '#checks'
import type { EventOf } from '#trace'
import { toldIn } from '../checks/told-ways.ts'

export const lastArrivalWins: Mistake = {
  slug: 'last-arrival-wins',
  title: 'A later arrival overwrites the first',
  cause: 'How a value came is stored whenever it comes, and it comes again and again.',
  fix: 'Look whether the value is known before anything is stored. The first arrival decides.',
  /** Where nodes say "gossip" of a value that came by the tree, or from a client, gossip had brought it again since. */
  evidence(run) {
    const told = toldIn(run)
    const wrong = told.filter(({ arrival, via }) => via !== arrival.via)
    let sentence: string | undefined
    for (const { arrival, via, at, askedId } of wrong) {
      const later = arrivalsAfter(run, arrival, askedId).findLast(
        (event) =>
          (run.index.sent[event.message]?.event.body.type === treeMessageType ? 'tree' : 'gossip') === via,
      )
      if (later === undefined) return undefined
      const first = arrival.from === undefined ? `a client, ${arrival.delivery.src}` : arrival.from
      sentence ??= `${arrival.node} first got ${formatValue(arrival.value)} from ${first} at ${formatTime(arrival.delivery.at)}, by "${arrival.via}". At ${formatTime(later.at)} ${later.src} sent it once more, in ${formatType(run.index.sent[later.message]?.event.body.type)}, and asked at ${formatTime(at)} it said "${via}".`
    }
    return sentence
  },
}

/** The messages from nodes that brought a value to a node that had it, until it was asked. */
function arrivalsAfter(
  run: Run,
  { node, value, delivery }: FirstArrival,
  askedId: number,
): EventOf<'deliver'>[] {
  const only = new Set([value])
  return run.index.serverMessages
    .filter(({ event }) => event.dest === node && findValuesInBody(event.body, only).size > 0)
    .flatMap(({ deliveries }) => deliveries.filter(({ id }) => id > delivery.id && id < askedId))
}
