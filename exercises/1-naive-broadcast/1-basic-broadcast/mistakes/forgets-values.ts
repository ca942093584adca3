import {
  cite,
  findValuesInBody,
  formatTime,
  formatValue,
  getWrittenValues,
  type Mistake,
  type Run,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient, isForward, type TraceEvent, type Value, valueKey } from '#trace'

export const forgetsValues: Mistake = {
  slug: 'forgets-values',
  title: 'Seen values are forgotten',
  cause:
    'The node forgets old values, either after a timeout or to make room for newer ones. When a copy of a forgotten value arrives, the node floods it as if it were new.',
  fix: "Keep a set of seen values and never evict from it. Forward a value only if it's new to the set.",
  /** A node forwarded a value, ignored a duplicate (so it does deduplicate), then forwarded a later duplicate. */
  *evidence(run) {
    for (const { node, value, deliveries } of groupDeliveries(run)) {
      const first = deliveries.findIndex(({ isForwarded }) => isForwarded)
      // If two copies arrive at the same time, either could be the one that was forwarded.
      const forwardTimes = new Set(deliveries.flatMap(({ at, isForwarded }) => (isForwarded ? [at] : [])))
      const ignored = deliveries.findIndex(({ at }, index) => index > first && !forwardTimes.has(at))
      const repeat = deliveries.find(({ isForwarded }, index) => index > ignored && isForwarded)
      if (first < 0 || ignored < 0 || repeat === undefined) continue
      const [firstAt, ignoredAt] = [first, ignored].map((index) => formatTime(deliveries[index]?.at ?? 0))
      yield cite(
        [deliveries[first]?.event, deliveries[ignored]?.event, repeat.event],
        `${node} forwarded ${formatValue(value)} at ${firstAt} and ignored a duplicate at ${ignoredAt}, but forwarded another duplicate at ${formatTime(repeat.at)}.`,
      )
    }
  },
}

/** The deliveries of one value to a node that had another neighbor to forward it to. */
type DeliveryGroup = {
  node: string
  value: Value
  deliveries: { event: TraceEvent; at: number; isForwarded: boolean }[]
}

function groupDeliveries(run: Run): DeliveryGroup[] {
  const { trace, index } = run
  const { topology = {} } = trace.plan
  const values = getWrittenValues(run, workload)
  const forwardedByCause = new Map<number | undefined, Set<Value>>()
  for (const sent of index.serverMessages) {
    if (isForward(sent)) forwardedByCause.set(sent.event.cause, findValuesInBody(sent.event.body, values))
  }
  const groups = new Map<string, DeliveryGroup>()
  for (const event of trace.events) {
    if (event.kind !== 'deliver' || isClient(event.dest) || isClient(event.src)) continue
    const { id, at, src, dest: node } = event
    const body = index.sent[event.message]?.event.body
    if (body === undefined || topology[node]?.every((neighbor) => neighbor === src) !== false) continue
    for (const value of findValuesInBody(body, values)) {
      // An ack that quotes the value isn't a duplicate, so each message type has its own group.
      const key = `${node} ${body.type} ${valueKey(value)}`
      const group = groups.get(key) ?? { node, value, deliveries: [] }
      groups.set(key, group)
      group.deliveries.push({ event, at, isForwarded: forwardedByCause.get(id)?.has(value) === true })
    }
  }
  return [...groups.values()]
}
