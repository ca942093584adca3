import {
  type Finding,
  formatList,
  formatNumber,
  formatOccurrences,
  formatTime,
  formatType,
  formatValue,
  getReplicaHistory,
  getReportedNeighbors,
  getWritesByValue,
  holds,
  pluralize,
  type Run,
  runEndTime,
  type SetWorkload,
} from '#checks'
import { type Operation, type Value, valueKey } from '#trace'
import { isTimedOut, treeTalkOf } from './ack-waits.ts'
import { type Delivery, deliveriesOf } from './deliveries.ts'
import { failuresOf, type Outage, outagesOf, startsIn } from './outages.ts'
import { settledBy } from './reaches-the-living.ts'

/** A value's first write, everything that brought it to a node, and the nodes that were silent for it. */
type Spread = { value: Value; key: string; write: Operation; brought: Delivery[]; silent: string[] }

/** A value for which no node was silent crosses each edge of the tree once, and goes no other way: n − 1 messages. */
export function oncePerEdgeWhileNothingFails(run: Run, workload: SetWorkload): Finding {
  const neighbours = getReportedNeighbors(run)
  const { length: nodes } = run.trace.plan.nodes
  for (const { value, write, brought, silent } of spreadsOf(run, workload)) {
    if (silent.length > 0) continue
    const from = `${write.client} broadcast ${formatValue(value)} at ${write.node} at ${formatTime(write.invokedAt)}, and no node failed from then on.`
    const off = brought.find(
      ({ sent: { event } }) => neighbours.get(event.src)?.includes(event.dest) === false,
    )
    if (off !== undefined) {
      const { src, dest, at, body } = off.sent.event
      return {
        kind: 'fails',
        at,
        message: `${from} At ${formatTime(at)} ${src} sent it to ${dest}, in ${formatType(body.type)}. By its "tree_info" ${src} has ${formatList(neighbours.get(src) ?? [], 8)} for neighbours in the tree, and while nothing fails values go along the tree only.`,
      }
    }
    const extra = brought[nodes - 1]
    if (extra === undefined) continue
    return {
      kind: 'fails',
      at: extra.sent.event.at,
      message: `${from} It was sent ${formatOccurrences(brought.length)} between nodes. It takes ${formatNumber(nodes - 1)}: n − 1 for ${pluralize(nodes, 'node')}, one for each edge of the tree.`,
      chain: [...secondOf(brought), ...types(brought)],
    }
  }
  return holds
}

/** Beyond the n − 1 a value is sent at most 2n times for each node that was silent for it. */
export function boundedFallback(run: Run, workload: SetWorkload): Finding {
  const { length: nodes } = run.trace.plan.nodes
  for (const { value, brought, silent } of spreadsOf(run, workload)) {
    const limit = nodes - 1 + 2 * nodes * silent.length
    const extra = brought[limit]
    if (silent.length === 0 || extra === undefined) continue
    return {
      kind: 'fails',
      at: extra.sent.event.at,
      message: `${formatValue(value)} was sent ${formatOccurrences(brought.length)} between nodes. With ${pluralize(nodes, 'node')}, of which ${formatList(silent)} ${silent.length === 1 ? 'was' : 'were'} silent, ${formatNumber(limit)} are allowed: n − 1, and 2n for each silent node.`,
      chain: [...busiest(brought), ...types(brought)],
    }
  }
  return holds
}

/** Once a value is settled, nobody sends it to a node that has it, or to one that is down. */
export function settlesForGood(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const knowing = getReplicaHistory(run)
  const outages = outagesOf(run)
  const starts = startsIn(run)
  for (const { value, key, write, brought } of spreadsOf(run, workload)) {
    const by = settledBy(run, write, withinMs)
    for (const { sent } of brought) {
      const { src, dest, at, id, body } = sent.event
      if (at <= by) continue
      const back = starts(dest, id)
      if (back?.again === true && at - back.at <= withinMs) continue
      const isDown = outages.some(
        ({ kind, node, from, to }) => kind === 'down' && node === dest && from <= at && to > at,
      )
      if (!isDown && !knowing.hadValue(dest, key, sent.event)) continue
      const times = brought.filter(({ sent: { event } }) => event.src === src && event.dest === dest)
      return {
        kind: 'fails',
        at,
        message: `${write.client} broadcast ${formatValue(value)} at ${write.node} at ${formatTime(write.invokedAt)}. ${whatHappened(outages, write, at)} After ${formatTime(by)} it is sent to no node that has it or is down. At ${formatTime(at)} ${src} sent it to ${dest} once more, in ${formatType(body.type)}, though ${dest} ${isDown ? 'was down' : 'knew it'}.`,
        chain: [
          `${src} sent it to ${dest} ${formatOccurrences(times.length)}: at ${formatList(
            times.map((one) => formatTime(one.sent.event.at)),
            5,
          )}.`,
        ],
      }
    }
  }
  return holds
}

/** The last failure before a moment, as a sentence. */
function whatHappened(outages: Outage[], { invokedAt }: Operation, at: number): string {
  const last = outages.findLast(({ from, to }) => from < at && to > invokedAt)
  if (last === undefined) return 'No node failed after that.'
  const { kind, node, from, to } = last
  if (kind === 'still') return `${node} stood still from ${formatTime(from)} to ${formatTime(to)}.`
  const back = to <= at ? ` and came back at ${formatTime(to)}` : ''
  return `${node} crashed at ${formatTime(from)}${back}.`
}

function spreadsOf(run: Run, workload: SetWorkload): Spread[] {
  const all = deliveriesOf(run, workload)
  const { waits } = treeTalkOf(run, workload)
  const failures = failuresOf(run)
  return [...getWritesByValue(run, workload).values()].flatMap(([write]): Spread[] => {
    if (write === undefined) return []
    const value = write.request[workload.field] as Value
    const key = valueKey(value)
    const silent = new Set([
      ...failures.filter(({ to }) => to > write.invokedAt).map(({ node }) => node),
      ...waits
        .filter((wait) => wait.key === key && isTimedOut(wait, runEndTime(run)))
        .map(({ neighbour }) => neighbour),
    ])
    const brought = all.filter(({ keys }) => keys.includes(key))
    return [{ value, key, write, brought, silent: [...silent].sort() }]
  })
}

/** The first node that was sent the value twice. */
function secondOf(brought: Delivery[]): string[] {
  const told = new Map<string, Delivery>()
  for (const delivery of brought) {
    const { src, dest, at, body } = delivery.sent.event
    const before = told.get(dest)?.sent.event
    if (before !== undefined)
      return [
        `${before.src} sent it to ${dest} at ${formatTime(before.at)}; ${before.src === src ? 'it did so again' : `${src} did so too`} at ${formatTime(at)}, in ${formatType(body.type)}.`,
      ]
    told.set(dest, delivery)
  }
  return []
}

/** Who sent a value most often. */
function busiest(brought: Delivery[]): string[] {
  const senders = new Map<string, number>()
  for (const { sent } of brought) senders.set(sent.event.src, (senders.get(sent.event.src) ?? 0) + 1)
  const most = [...senders].sort(([, a], [, b]) => b - a).slice(0, 3)
  return [
    `Most often it was sent by ${formatList(most.map(([node, times]) => `${node}, ${formatOccurrences(times)}`))}.`,
  ]
}

/** What sorts of message brought a value, where there are several. */
function types(brought: Delivery[]): string[] {
  const counted = new Map<string, number>()
  for (const { sent } of brought)
    counted.set(sent.event.body.type, (counted.get(sent.event.body.type) ?? 0) + 1)
  if (counted.size < 2) return []
  return [
    `They were ${formatList([...counted].map(([type, times]) => `${formatNumber(times)} × "${type}"`))}. ${whatCounts}`,
  ]
}

const whatCounts =
  'Every message counts in which the value stands, but answers, types that end in "_ack", and receipts to a node that had it first.'
