import { fail, format, groupBy, type Run, step, sum } from '#checks'
import { countEdges, describeMessageTypes, type FirstArrival, findFirstArrivals } from '#gossip'
import { findValuesInBody, findWrites, broadcastWorkload as workload } from '#sets'
import type { SentMessage, Value } from '#trace'
import { getContentKey } from '#trace'

/** A value may cross each of the E edges once in each direction. */
export function limitsForwards(run: Run) {
  const edges = countEdges(run.plan)
  return enforceBudget(run, () => 2 * edges, 'two for each link')
}

/** The values that reached a node from a client first, whenever the node then stored them. */
export const findOrigins = (run: Run): FirstArrival[] =>
  [...findFirstArrivals(run).values()].filter(({ from }) => from === undefined)

/** If nodes skip the sender, flooding takes 2E − (n − k) forwards, where k nodes got the value from a client. */
export function skipsSender(run: Run) {
  const edges = countEdges(run.plan)
  const nodes = run.nodes.length
  const budget = (value: Value) => {
    const origins = findOrigins(run).filter((origin) => origin.value === value)
    return 2 * edges - (nodes - Math.max(1, origins.length))
  }
  const formula = 'two for each link, minus one for each node that first gets it from a neighbor'
  return enforceBudget(run, budget, formula)
}

/** Applies the budget per value if every forward carries exactly one value, and to the total otherwise. */
function* enforceBudget(run: Run, budget: (value: Value) => number, formula: string) {
  const values = new Set(findWrites(run, workload).keys())
  if (values.size === 0) return
  const bySoleValue = groupBy(run.forwards(), ({ event }) => {
    const [value, another] = findValuesInBody(event.body, values)
    return another === undefined ? value : undefined
  })
  for (const value of bySoleValue.has(undefined) ? [undefined] : values) {
    const forwards = value === undefined ? run.forwards() : (bySoleValue.get(value) ?? [])
    const limit = value === undefined ? sum([...values].map(budget)) : budget(value)
    const excess = forwards[limit]
    if (excess === undefined) continue
    const subject = value === undefined ? format.count(values.size, 'value') : `Value ${format.value(value)}`
    const explanation = explainRedundantForward(run, forwards, value) ?? [step.sent(excess, value)]
    const forwardCount = format.count(forwards.length, 'forward')
    yield fail({
      reason: 'too-many-forwards',
      message: `${subject} took ${forwardCount}, but the limit is ${format.number(limit)} (per value, ${formula}).`,
      at: excess.event.at,
      value,
      expected: limit,
      actual: forwards.length,
      // Only a total gets a breakdown by count. For one value, the sequence of its copies says more.
      counted: value === undefined ? { noun: 'forward', messages: forwards } : undefined,
      steps: [...explanation, ...describeMessageTypes(forwards)],
    })
  }
}

/** Describes the first forward that repeats an earlier one or goes straight back to its sender. */
function explainRedundantForward(run: Run, forwards: SentMessage[], value: Value | undefined) {
  const seen = new Map<string, SentMessage>()
  for (const forward of forwards) {
    const { event } = forward
    const { src, dest, body } = event
    const payload = getContentKey(body)
    const previous = seen.get(`${src}>${dest} ${payload}`)
    const incoming = seen.get(`${dest}>${src} ${payload}`)
    if (previous)
      return [step.sent(previous, value), step.event(event, `${src} sent it to ${dest} again.`, value)]
    if (incoming && incoming === run.triggerOf(event).message)
      return [step.received(incoming, value), step.event(event, `${src} sent it back to ${dest}.`, value)]
    seen.set(`${src}>${dest} ${payload}`, forward)
  }
  return undefined
}
