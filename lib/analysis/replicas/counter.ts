import { formatList } from '../../common/format.ts'
import { sumDeltas } from '../../rules/checks/store/counter.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import { formatStored, listRunningNodes, presenceAt } from '../propagation/propagation.ts'
import { createDeadline } from './deadline.ts'
import type { Moment, ReplicaItem, ReplicaModel } from './model.ts'
import { hasUnknownRequest, listCrashes, withoutJudgment } from './undecided.ts'

/** Only a node's reading is observed. Its entries for other nodes are private to the program. */
export const counterModel: ReplicaModel = {
  noun: 'counter',
  hasText: true,
  listItems: (moment) => [compareCounter(moment)],
  summarize([counter], running) {
    if (!counter?.expected) return 'No add has been accepted yet'
    return `${counter.expectedCount} of ${running.length} running nodes read the total`
  },
  nodeTotals: [
    {
      heading: 'added here',
      count: (moment, node) => sumDeltas(listAdds(moment).filter((add) => add.node === node)),
    },
  ],
}

function listAdds({ network, at }: Moment): Operation[] {
  return network.index.operations.filter(
    ({ request, reply, sent }) =>
      request.type === 'add' &&
      reply?.body.type !== 'error' &&
      sent.deliveries.some((arrival) => arrival.at <= at),
  )
}

function compareCounter(moment: Moment): ReplicaItem {
  const { network, at } = moment
  const { values } = network.propagation
  const adds = listAdds(moment)
  const total = sumDeltas(adds)
  const deadline = createDeadline(network, at)(() => adds.at(-1)?.invokedAt ?? 0)
  const readings = new Map(
    listRunningNodes(network.propagation, at).map((node) => [
      node,
      values.find((value) => presenceAt(value, node, at)),
    ]),
  )
  const item: ReplicaItem = {
    label: 'sum',
    entries: values,
    exists: true,
    expected: adds.length === 0 ? '' : String(total),
    width: values.reduce((widest, value) => Math.max(widest, formatStored(value).length), 1),
    read(node) {
      const reading = readings.get(node)
      if (reading === undefined) return { state: 'absent', isExpected: false }
      const text = formatStored(reading)
      const number = reading.record?.value
      if (number === total) return { state: 'present', isExpected: true, text }
      if (at < deadline) return { state: 'stale', isExpected: false, text }
      const detail =
        typeof number === 'number'
          ? `(${Math.abs(number - total)} too ${number > total ? 'high' : 'low'})`
          : undefined
      return { state: 'stale', isExpected: false, mark: 'wrong', text, detail }
    },
    describeMark(_mark, where, nodes) {
      const wrong = new Set(nodes.flatMap((node) => readings.get(node) ?? []))
      return `The adds total ${total}, but the counter reads ${formatList([...wrong].map(formatStored))} on ${where}`
    },
  }
  // A sum of fractions depends on the order of its terms.
  const isExact = adds.every(({ request }) => Number.isSafeInteger(request.delta))
  const mayHaveLostAdds = listCrashes(moment).some((crash) => adds.some(({ node }) => node === crash.node))
  if (isExact && !mayHaveLostAdds && !hasUnknownRequest(moment)) return item
  const [reading, ...others] = new Set(readings.values())
  const missesTotal =
    isExact && at >= deadline && others.length === 0 && reading && reading.record?.value !== total
  const notice = missesTotal
    ? `The adds total ${total}, but every running node reads ${formatStored(reading)}`
    : undefined
  return withoutJudgment({ ...item, notice }, moment, at >= deadline)
}
