import {
  describeMessageTypes,
  type Finding,
  Forest,
  findValueForwards,
  formatList,
  formatNumber,
  formatOccurrences,
  formatTime,
  formatType,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
  type ValueForward,
} from '#checks'
import { type EventOf, isClient, type Value, valueKey } from '#trace'

/**
 * A value crosses each edge of a spanning tree once: n − 1 forwards, where it enters the network at one node. Fewer
 * leave somebody without it, unless they came in one message with others, so more is what there is to find.
 */
export function oncePerTreeEdge(run: Run, workload: SetWorkload): Finding {
  const { length: nodes } = run.trace.plan.nodes
  const all = findValueForwards(run, workload)
  const values = [...getWrittenValues(run, workload)]
  for (const value of values) {
    const its = all.filter((carriage) => carriage.values.includes(value))
    if (its.length < nodes) continue
    return {
      kind: 'fails',
      at: its[nodes - 1]?.forward.event.at ?? 0,
      message: `${formatValue(value)} was forwarded ${formatOccurrences(its.length)}. ${exactly(nodes - 1)} needed: n − 1 for ${pluralize(nodes, 'node')}, one for each edge of a spanning tree.`,
      chain: [
        ...describeMessageTypes(its.map(({ forward }) => forward)),
        ...firstWaste(run, workload, value, its),
      ],
    }
  }
  const limit = values.length * (nodes - 1)
  if (all.length <= limit) return holds
  return {
    kind: 'fails',
    at: all[limit]?.forward.event.at ?? 0,
    message: `${pluralize(values.length, 'value')} took ${pluralize(all.length, 'forward')}. ${exactly(limit)} needed: n − 1 for each value, with ${pluralize(nodes, 'node')}.`,
    chain: firstIdle(all),
  }
}

/** All values, and whatever else nodes say, cross the edges of one tree: no edge in use closes a cycle. */
export function oneTreeForAll(run: Run, workload: SetWorkload): Finding {
  const forest = new Forest()
  const firsts = new Map<string, ValueForward>()
  for (const carriage of findValueForwards(run, workload)) {
    const { event } = carriage.forward
    const { src, dest, at } = event
    const way = forest.add(src, dest)
    if (way !== undefined) {
      return {
        kind: 'fails',
        at,
        message: `All messages between nodes should cross the same ${formatNumber(run.trace.plan.nodes.length - 1)} edges, those of one spanning tree. At ${formatTime(at)} ${src} sent ${contentsOf(carriage)} to ${dest}, though the edges in use joined the two already, as ${way.join('–')}: the edge ${src}–${dest} closes a cycle, and a tree has none.`,
        chain: crossings(way, firsts),
      }
    }
    const edge = edgeOf(src, dest)
    if (!firsts.has(edge)) firsts.set(edge, carriage)
  }
  return holds
}

/** The first message that went to a node which had the value, or was about to. */
function firstWaste(run: Run, workload: SetWorkload, value: Value, its: ValueForward[]): string[] {
  const [write] = getWritesByValue(run, workload).get(valueKey(value)) ?? []
  const told = new Map<string, EventOf<'send'>>()
  if (write !== undefined) told.set(write.node, write.sent.event)
  for (const { forward } of its) {
    const { src, dest, at, cause, body } = forward.event
    const before = told.get(dest)
    if (before === undefined) {
      told.set(dest, forward.event)
      continue
    }
    const trigger = run.trace.events[cause ?? -1]
    const isAgain =
      trigger?.kind === 'deliver' && isClient(trigger.src) && trigger.src !== write?.client
        ? [`${trigger.src} had broadcast the same value once more, at ${src}.`]
        : []
    const had = isClient(before.src)
      ? `A client, ${before.src}, had broadcast ${formatValue(value)} at ${dest} at ${formatTime(before.at)}`
      : `${before.src} sent ${formatValue(value)} to ${dest} at ${formatTime(before.at)}`
    const as = before.body.type === body.type ? '' : `, in ${formatType(body.type)}`
    const wasted =
      before.src === src
        ? `${had}, and again at ${formatTime(at)}${as}.`
        : `${had}; ${src} sent it there too, at ${formatTime(at)}${as}.`
    return [wasted, ...isAgain]
  }
  return []
}

/** The first forward without a value in it, where every value by itself kept to its number. */
function firstIdle(all: ValueForward[]): string[] {
  const idle = all.filter(({ values }) => values.length === 0)
  const [first] = idle
  if (first === undefined) return []
  const { src, dest, at, body } = first.forward.event
  const one = `${formatType(body.type)} from ${src} to ${dest} at ${formatTime(at)}`
  return [
    idle.length === 1
      ? `One forward carried no value: ${one}.`
      : `${pluralize(idle.length, 'forward')} carried no value, the first ${one}.`,
    'Every message between nodes that is no answer to a request counts.',
  ]
}

/** Who went along each edge of a way first. */
function crossings(way: string[], firsts: Map<string, ValueForward>): string[] {
  return way.slice(1, 5).flatMap((node, index) => {
    const carriage = firsts.get(edgeOf(way[index] as string, node))
    if (carriage === undefined) return []
    const { src, dest, at } = carriage.forward.event
    return [`${src} sent ${contentsOf(carriage)} to ${dest} at ${formatTime(at)}.`]
  })
}

function contentsOf({ forward, values }: ValueForward): string {
  return values.length === 0
    ? `${formatType(forward.event.body.type)}`
    : formatList(values.map((value) => formatValue(value)))
}

function exactly(amount: number): string {
  return `Exactly ${formatNumber(amount)} ${amount === 1 ? 'is' : 'are'}`
}

function edgeOf(a: string, b: string): string {
  return [a, b].sort().join(' ')
}
