import {
  countEdges,
  describeMessageTypes,
  type Finding,
  formatNumber,
  formatOccurrences,
  formatTime,
  formatValue,
  getWritesByValue,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
} from '#checks'
import { containsValue, isClient, isForward, type SentMessage } from '#trace'

/** Flooding's ceiling: each value crosses each edge at most once in each direction, 2E forwards. */
export function withinFloodBudget(run: Run, workload: SetWorkload): Finding {
  const edges = countEdges(run.trace.plan)
  return withinBudget(
    run,
    workload,
    () => 2 * edges,
    `2E for the ${pluralize(edges, 'edge')} of this network`,
  )
}

/**
 * Flooding without echo: a node passes a value to every neighbour but the one it first came from, which makes
 * 2E − (n − k) forwards, where k nodes (mostly one) had it from a client.
 */
export function neverBackToSender(run: Run, workload: SetWorkload): Finding {
  const edges = countEdges(run.trace.plan)
  const { length: nodes } = run.trace.plan.nodes
  const budget = (key: string) => 2 * edges - (nodes - originsOf(run, key))
  return withinBudget(
    run,
    workload,
    budget,
    `2E − (n − 1) for ${pluralize(edges, 'edge')} and ${pluralize(nodes, 'node')}`,
  )
}

/**
 * Holds each value to its budget where every forward names exactly one value, and otherwise all of them to the sum:
 * a message with several values, or with a number in it that happens to be one, cannot be put to one account.
 */
function withinBudget(
  run: Run,
  workload: SetWorkload,
  budget: (key: string) => number,
  formula: string,
): Finding {
  const values = [...getWritesByValue(run, workload)].map(([key, [operation]]) => ({
    key,
    value: operation?.request[workload.field],
  }))
  if (values.length === 0) return holds
  const forwards = run.index.serverMessages.filter(isForward)
  if (forwards.length === 0) return { kind: 'idle', why: noneSent }
  const named = forwards.map((forward) =>
    values.filter(({ value }) => containsValue(forward.event.body, value as never)),
  )
  if (named.every(({ length }) => length === 1)) {
    for (const { key, value } of values) {
      const its = forwards.filter((_, index) => named[index]?.[0]?.key === key)
      if (its.length <= budget(key)) continue
      return {
        kind: 'fails',
        at: its[budget(key)]?.event.at ?? 0,
        message: `${formatValue(value)} was forwarded ${formatOccurrences(its.length)}. At most ${formatNumber(budget(key))} are needed: ${formula}.`,
        chain: [...describeMessageTypes(its), ...waste(its)],
      }
    }
    return holds
  }
  const limit = values.reduce((sum, { key }) => sum + budget(key), 0)
  if (forwards.length <= limit) return holds
  return {
    kind: 'fails',
    at: forwards[limit]?.event.at ?? 0,
    message: `${pluralize(values.length, 'value')} took ${pluralize(forwards.length, 'forward')}. At most ${formatNumber(limit)} are needed: ${formula}, for each value.`,
    chain: [...describeMessageTypes(forwards), ...waste(forwards)],
  }
}

const noneSent = 'Not judged: no message went between nodes.'

/** The first forward that was for nothing, and why. */
function waste(forwards: SentMessage[]): string[] {
  const crossed = new Map<string, SentMessage>()
  for (const forward of forwards) {
    const { src, dest, at, body, cause } = forward.event
    // Two requests that say the same have numbers of their own.
    const said = JSON.stringify({ ...body, msg_id: undefined })
    const before = crossed.get(`${src}>${dest} ${said}`)
    if (before !== undefined)
      return [
        `${src} sent ${dest} the same "${body.type}" at ${formatTime(before.event.at)} and again at ${formatTime(at)}.`,
      ]
    const back = crossed.get(`${dest}>${src} ${said}`)
    const cameFrom = back?.deliveries[0]
    if (cameFrom !== undefined && cause === cameFrom.id) {
      return [`${src} got it from ${dest} at ${cameFrom.at} ms and sent it straight back.`]
    }
    crossed.set(`${src}>${dest} ${said}`, forward)
  }
  return []
}

/** How many nodes learned a value from a client rather than from another node. */
function originsOf({ trace, index }: Run, key: string): number {
  const learned = index.replicaState.get(key)?.learned ?? new Map()
  let origins = 0
  for (const { cause } of learned.values()) {
    const event = trace.events[cause ?? -1]
    if (event?.kind === 'deliver' && isClient(event.src)) origins++
  }
  return Math.max(1, origins)
}
