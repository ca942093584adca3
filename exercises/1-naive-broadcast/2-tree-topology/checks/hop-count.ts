import {
  type Finding,
  Forest,
  fail,
  findCenters,
  findPayloadValues,
  findValueForwards,
  formatList,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
  step,
} from '#checks'
import { type EventOf, isClient, type Value, type ValueReplicas, valueKey } from '#trace'

/** Limits each path to twice the graph's radius: enough to reach a center, and any node from there. */
export function checkHopCount(run: Run, workload: SetWorkload): Finding {
  const { topology = {} } = run.trace.plan
  const { radius, centers } = findCenters(topology)
  const values = getWrittenValues(run, workload)
  const arrivals = findArrivals(run, values)
  const tree = new Forest()
  for (const { forward } of findValueForwards(run, workload)) tree.add(forward.event.src, forward.event.dest)
  for (const value of values) {
    const replicas = run.index.replicaState.get(valueKey(value))
    if (replicas === undefined) continue
    const origins = (getWritesByValue(run, workload).get(valueKey(value)) ?? []).map(({ node }) => node)
    // If the program encodes its values, the traced path stops short. Complete it along the tree in use.
    const extendToOrigin = ([first = '', ...rest]: string[]) =>
      origins.includes(first)
        ? [first, ...rest]
        : [...(tree.findPath(origins[0] ?? first, first) ?? [first]), ...rest]
    const routes = [...replicas.learned].map(([node, learn]) => ({
      path: extendToOrigin(tracePath(run, node, replicas, arrivals)),
      learn,
    }))
    const [longest] = routes.sort((a, b) => b.path.length - a.path.length)
    if (longest === undefined || longest.path.length - 1 <= 2 * radius) continue
    const { path, learn } = longest
    return fail({
      reason: 'too-many-hops',
      message: `Value ${formatValue(value)} took ${pluralize(path.length - 1, 'hop')}, but the limit is ${2 * radius}, twice the graph's radius. A shortest-path tree rooted at a center (here, ${formatList(centers)}) meets it.`,
      value,
      expected: { maxHops: 2 * radius, centers },
      actual: { path },
      steps: [step.event(learn, `${learn.node} received it via ${path.join(' → ')}.`)],
    })
  }
  return holds
}

/** The first node-to-node delivery, keyed by node and value. */
type Arrivals = Map<string, EventOf<'deliver'>>

function findArrivals({ index }: Run, values: ReadonlySet<Value>): Arrivals {
  const arrivals: Arrivals = new Map()
  for (const { event, deliveries } of index.serverMessages) {
    const [delivery] = deliveries
    if (delivery === undefined) continue
    for (const value of findPayloadValues(event.body, values)) {
      const key = `${event.dest} ${valueKey(value)}`
      if ((arrivals.get(key)?.id ?? Number.POSITIVE_INFINITY) > delivery.id) arrivals.set(key, delivery)
    }
  }
  return arrivals
}

/** The nodes that a value passed through, from its origin to `node`. */
function tracePath(run: Run, node: string, replicas: ValueReplicas, arrivals: Arrivals): string[] {
  const path = [node]
  for (;;) {
    const learn = replicas.learned.get(path[0] as string)
    const from = learn === undefined ? undefined : findSender(run, learn, arrivals)
    if (from === undefined || path.includes(from)) return path
    path.unshift(from)
  }
}

/** The node that sent the value. Falls back to the event's cause if no message visibly contained it. */
function findSender({ trace }: Run, learn: EventOf<'learn'>, arrivals: Arrivals): string | undefined {
  const arrival = arrivals.get(`${learn.node} ${valueKey(learn.value)}`)
  if (arrival !== undefined && arrival.id < learn.id) return arrival.src
  const cause = trace.events[learn.cause ?? -1]
  return cause?.kind !== 'deliver' || isClient(cause.src) ? undefined : cause.src
}
