import { sum } from '../../../common/collections.ts'
import { formatExactTime, formatList } from '../../../common/format.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { describeInbound } from '../cluster/delivery.ts'
import { hasHappened, type NetworkView } from '../cluster/network-view.ts'
import { formatStored, listRunningNodes } from '../cluster/propagation.ts'
import { createDeadline } from '../expected/deadline.ts'
import { listPartitionEvents } from './column-history.ts'
import type { ColumnEvent, PropagationCell, ReplicaTable, TableCursor } from './table-model.ts'

/** For a counter, which must converge to the sum of the adds. Its per-node entries are private to the program. */
export function buildCounterModel(network: NetworkView, { at, failure }: TableCursor): ReplicaTable {
  const { propagation, index } = network
  const changes = propagation.values
    .flatMap((value) =>
      [...value.presence].flatMap(([node, intervals]) =>
        intervals.map((interval) => ({
          ...interval,
          node,
          reading: value.record?.value,
          text: formatStored(value),
        })),
      ),
    )
    .sort((a, b) => a.startId - b.startId)
  const current = new Map(
    changes.filter(({ from, to }) => from <= at && at < to).map((change) => [change.node, change]),
  )
  const requests = index.operations.filter(
    ({ request, sent: { deliveries } }) =>
      request.type === 'add' && deliveries.some((arrival) => hasHappened(network, arrival, at)),
  )
  const adds = requests.filter(({ reply }) => reply?.body.type !== 'error')
  const total = sumDeltas(adds)
  const deadline = createDeadline(network, at)(() => adds.at(-1)?.invokedAt ?? 0)
  const running = listRunningNodes(propagation, at)
  const isUpToDate = (node: string) => current.get(node)?.reading === total
  const isDue = (node: string) =>
    at >= deadline ||
    failure?.result.nodes?.some((named) => current.get(named)?.text === current.get(node)?.text)
  const findMark = (node: string) =>
    current.has(node) && !isUpToDate(node) && isDue(node) ? 'wrong' : undefined
  const listReadings = (nodes: string[]) => [
    ...new Set(nodes.flatMap((node) => current.get(node)?.text ?? [])),
  ]

  function getCell(node: string): PropagationCell {
    const change = current.get(node)
    if (change === undefined) return { state: running.includes(node) ? 'absent' : 'down' }
    const { text, reading, from: changedAt } = change
    if (reading === total) return { state: 'up to date', isCorrect: true, text, shortText: text, changedAt }
    const error =
      typeof reading === 'number'
        ? ` (${Math.abs(reading - total)} too ${reading > total ? 'high' : 'low'})`
        : ''
    const mark = findMark(node)
    return { state: mark ?? 'stale', text: mark ? text + error : text, shortText: text, changedAt }
  }

  function summarize(): string {
    if (adds.length === 0) return requests.length === 0 ? 'No adds yet' : 'Every add was rejected'
    return `${running.filter(isUpToDate).length} of ${running.length} nodes read the total, ${total}`
  }

  const addEvents = adds.map(({ node, request, invokedAt, sent }): ColumnEvent => {
    return {
      at: invokedAt,
      eventId: sent.event.id,
      label: node,
      tone: 'accent',
      details: [`add ${request.delta}`],
    }
  })
  const textWidth = changes.reduce((widest, { text }) => Math.max(widest, text.length), 1)
  return {
    noun: 'counter',
    columns: [{ label: 'sum', textWidth, shortTextWidth: textWidth }],
    writtenColumns: [0],
    focusColumn: 0,
    summary: summarize(),
    totals: { row: 'correct', column: 'correct' },
    describeExpected: () => String(total),
    findMark,
    describeMark: ({ nodes }, where) =>
      `The adds total ${total}, but the counter reads ${formatList(listReadings(nodes))} on ${where}`,
    isUpToDate,
    sumAdds: (node) => sumDeltas(adds.filter((add) => add.node === node)),
    getCell,
    listEvents: () => [
      ...listPartitionEvents(network),
      ...addEvents,
      ...changes.map(
        ({ node, from, startId, source, text }): ColumnEvent => ({
          at: from,
          eventId: startId,
          label: node,
          tone: 'accent',
          details: [`reads ${text}`, source ? `after a message from ${source}` : ''],
        }),
      ),
    ],
    describeCell(node) {
      const change = current.get(node)
      if (change === undefined) return 'no value.'
      const reading = `${change.text}, since ${formatExactTime(change.from)}.`
      const lastAdd = adds.at(-1)
      if (isUpToDate(node) || lastAdd === undefined || network.propagation.nodes.length === 1) return reading
      return `${reading} Since the last add, ${describeInbound(network, node, lastAdd.invokedAt, at)}.`
    },
  }
}

const sumDeltas = (adds: Operation[]) => sum(adds.map(({ request }) => Number(request.delta)))
