import { formatTime, type Mistake, pluralize } from '#checks'
import { toldIn } from '../checks/told-totals.ts'

export const ownValuesLeftOut: Mistake = {
  slug: 'own-values-left-out',
  title: 'The statistics leave out the clients’ own values',
  cause: 'A delivery is counted where messages from nodes are handled, and a client’s "broadcast" is not.',
  fix: 'Count a value from a client as a delivery by the tree, over 0 hops: total is the number of values known.',
  /** Every `total` lacks as many values as clients had brought to that node, and nothing else. */
  evidence(run) {
    const told = toldIn(run)
    const wrong = told.find(({ own }) => own > 0)
    if (wrong === undefined || told.some(({ said, known, own }) => said !== known - own)) return undefined
    const { node, at, said, known, own } = wrong
    return `At ${formatTime(at)} ${node} gave its total as ${said}. It knew ${pluralize(known, 'value')}, ${own} of them from its own clients; in all answers of this run it is those that are left out.`
  },
}
