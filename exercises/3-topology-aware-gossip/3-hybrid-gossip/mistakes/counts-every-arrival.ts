import { findValuesInBody, formatTime, getWrittenValues, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient } from '#trace'
import { type Told, toldIn } from '../checks/told-totals.ts'

export const countsEveryArrival: Mistake = {
  slug: 'counts-every-arrival',
  title: 'What comes again counts again',
  cause: 'A delivery is counted before anybody looks whether the value is new.',
  fix: 'Count a value once, when it is new; or count the stored values when you are asked.',
  /** Every `total` is the number of times that values had come to the node, those that came again among them. */
  evidence(run) {
    const told = toldIn(run)
    const wrong = told.find(({ said, known }) => said > known)
    if (wrong === undefined) return undefined
    const values = getWrittenValues(run, workload)
    const came = new Map<string, { id: number; amount: number }[]>()
    for (const { event, deliveries } of run.index.sent) {
      // Of clients' requests only those that bring a value count, and answers to clients come to no node.
      if (isClient(event.src) && event.body.type !== workload.write) continue
      const amount = findValuesInBody(event.body, values).size
      for (const { id, dest } of amount === 0 ? [] : deliveries) {
        const its = came.get(dest) ?? []
        came.set(dest, its)
        its.push({ id, amount })
      }
    }
    const timesAt = ({ node, askedId }: Told) =>
      (came.get(node) ?? []).reduce((sum, { id, amount }) => (id < askedId ? sum + amount : sum), 0)
    if (told.some((one) => one.said !== timesAt(one))) return undefined
    const { node, at, said, known } = wrong
    return `At ${formatTime(at)} ${node} gave its total as ${said}. It knew ${pluralize(known, 'value')}, and ${said} times one had come, known or new; so it is in all answers of this run.`
  },
}
