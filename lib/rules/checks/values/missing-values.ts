import { formatValue, pluralize } from '../../../common/format.ts'
import { type Value, withoutIds } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Topology } from '../../../simulator/trace/plan.ts'
import { containsValue, type Operation } from '../../../simulator/trace/trace-index.ts'
import { describeTreePath, findTreeStop } from '../overlay/tree-path.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { usesCustomEncoding } from './encoded-values.ts'
import { findExchanges } from './exchanges.ts'
import { describeLastLoss, explainStalledLink, summarizeSends } from './stalled-link.ts'
import { explainUntracedWrite } from './untraced-write.ts'

/** Traces a value from the client's write to the point where it stopped spreading toward the `missing` nodes. */
export function explainMissingValue(
  run: Run,
  value: Value,
  missing: string[],
  write: Operation,
  deadline?: number,
): Step[] {
  const learned = run.replicas.learned(value)
  const { node: origin, invokedAt, reply } = write
  const isEncoded = usesCustomEncoding(run)
  const steps = [step.requested(write, value)]
  const originAt = learned.get(origin)?.at ?? reply?.at ?? invokedAt
  const summarize = () =>
    isEncoded || run.nodes.length === 1 ? [] : summarizeSends(run, value, origin, originAt)
  if (!learned.has(origin)) {
    const text = `${origin} ${reply ? 'replied but' : "didn't reply and"} never stored ${formatValue(value)}.`
    steps.push(step.missing(originAt, text, { node: origin, value }))
    if (missing.includes(origin)) return [...steps, ...summarize()]
  }
  const stall = { value, until: run.endsAt, deadline, isEncoded }
  const unreached = missing.filter((node) => !learned.has(node))
  // Without faults, a program that reports a tree may use no other link.
  const stop = run.plan.faults.length === 0 ? findTreeStop(run, value, origin, unreached[0] ?? '') : undefined
  const link = stop
    ? { from: stop.lastLearn.node, to: stop.nextHop, since: stop.lastLearn }
    : findStalledLink(run, value, [...learned.values()], unreached)
  if (stop) steps.push(...describeTreePath(stop.path, invokedAt))
  if (link && isAmbiguous(run, value)) {
    const label = formatValue(value)
    return [
      ...steps,
      ...explainUntracedWrite(run, [link.since], link.to, run.endsAt, label),
      step.missing(run.endsAt, `${link.to} still hadn't stored ${label}.`, { node: link.to, value }),
    ]
  }
  if (link) {
    if (link.from !== origin) steps.push(describeRelay(run, link.since))
    return [...steps, ...explainStalledLink(run, { ...link, ...stall })]
  }
  // The node had the value, then discarded it or crashed.
  const node = missing.find((candidate) => learned.has(candidate))
  const span = node === undefined ? undefined : run.replicas.spansOf(node, value).at(-1)
  if (node === undefined || span === undefined) return [...steps, ...summarize()]
  const { startEvent, endEvent: loss } = span
  if (node !== origin) steps.push(describeArrival(run, startEvent))
  if (loss?.kind === 'forget') return [...steps, describeLastLoss(run, loss)]
  if (loss?.kind !== 'crash') return steps
  const lacking = run.replicas.nodesMissing(value)
  const holders = [...learned.values()].filter(
    ({ node }) => run.liveNodes.includes(node) && !lacking.includes(node),
  )
  const source = findStalledLink(run, value, holders, [node])
  const text = `${node} never got ${formatValue(value)} back.`
  const rest = source
    ? explainStalledLink(run, { ...source, ...stall, since: loss })
    : [step.missing(loss.at, text, { node, value })]
  return [...steps, step.fault(loss), ...rest]
}

/** A value such as 0 may also be a cursor or a count. That shows when a node sends it before receiving it. */
function isAmbiguous(run: Run, value: Value): boolean {
  if (String(value).length > 2) return false
  const carriers = run.messages({ carrying: value })
  const learned = run.replicas.learned(value)
  return run.nodes.some((node) => {
    const sentAt = carriers.find(({ event }) => event.src === node)?.event.at
    if (sentAt === undefined || (learned.get(node)?.at ?? Infinity) <= sentAt) return false
    return !carriers.some(({ deliveries: [first] }) => first?.dest === node && first.at <= sentAt)
  })
}

/** The delivery from a peer that gave a node a value, or else the state change itself. */
export function describeArrival(run: Run, learn: EventOf<'learn'>): Step {
  const { kind, message } = run.triggerOf(learn)
  return kind === 'node' ? step.received(message, learn.value) : step.stateChanged(learn)
}

/** Quotes the whole message if it also has a number, such as a TTL, that could decide whether the node forwards it. */
function describeRelay(run: Run, learn: EventOf<'learn'>): Step {
  const { kind, message, body = { type: '' } } = run.triggerOf(learn)
  const fields = Object.values(withoutIds(body))
  const hasCounter = fields.some((field) => typeof field === 'number' && field !== learn.value)
  return kind === 'node' && hasCounter && fields.includes(learn.value)
    ? { ...step.received(message), value: learn.value }
    : describeArrival(run, learn)
}

/**
 * The link from a holder to a `missing` node that came closest to delivering the value. A holder that lost the value in
 * a crash can't retry, so unless the last copy arrived, the surviving holders come first.
 */
export function findStalledLink(run: Run, value: Value, holders: EventOf<'learn'>[], missing: string[]) {
  const topology = getTopologyInUse(run)
  const allLinks = missing
    .flatMap((to) => holders.map((since) => ({ from: since.node, to, since })))
    .filter(({ from, to }) => topology?.[to]?.includes(from) ?? true)
  const lastCopy = run
    .messages()
    .findLast(({ event }) => missing.includes(event.dest) && containsValue(event.body, value))
  const fromSurvivors = allLinks.filter(
    ({ from, since }) => run.replicas.spansOf(from, since.value).at(-1)?.endEvent?.kind !== 'crash',
  )
  const wasDelivered = lastCopy !== undefined && lastCopy.deliveries.length > 0
  const links = wasDelivered || fromSurvivors.length === 0 ? allLinks : fromSurvivors
  // Prefer a link that carried traffic in either direction, because a spanning tree leaves most links unused on purpose.
  const used = new Set(run.index.serverMessages.map(({ event }) => `${event.src} ${event.dest}`))
  const live = links.filter(({ from }) => run.index.liveNodes.has(from))
  const wasAsked = (link: (typeof links)[number]) => {
    const exchanges = findExchanges(run, { ...link, until: run.endsAt })
    return exchanges?.isAnswered && !exchanges.silence
  }
  return (
    links.find(({ from, to }) => from === lastCopy?.event.src && to === lastCopy.event.dest) ??
    live.filter(({ from, to }) => used.has(`${to} ${from}`)).find(wasAsked) ??
    [...live, ...links].find(({ from, to }) => used.has(`${from} ${to}`)) ??
    [...live, ...links].find(({ from, to }) => used.has(`${to} ${from}`)) ??
    live[0] ??
    links[0]
  )
}

/** The plan's topology, unless the program ignores it and builds its own overlay. */
export function getTopologyInUse({ trace, index }: Pick<Run, 'trace' | 'index'>): Topology | undefined {
  const { topology } = trace.plan
  const isFollowed = index.serverMessages.every(
    ({ event: { src, dest } }) =>
      src === dest || topology?.[src]?.includes(dest) || topology?.[dest]?.includes(src),
  )
  return isFollowed ? topology : undefined
}

/** A sentence to append to a message that names only the first of `total` affected values. */
export function describeOtherValues(total: number): string {
  return total === 1 ? '' : ` ${pluralize(total - 1, 'other value')} had the same problem.`
}
