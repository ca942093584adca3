import {
  fail,
  failRequest,
  findSettledIntervals,
  format,
  groupBy,
  memoizePerRun,
  type Run,
  type Step,
  step,
  subjects,
  sum,
} from '#checks'
import { explainByExchanges } from '#sets'
import { getDelta, getStoreHistory, sumDeltas } from '#stores'
import { getBodyBytes, getContentKey, type Operation, type SentMessage, withoutIds } from '#trace'

export const replyWithinMs = 1000

/** Measured from the last fault or the last add, whichever is later. */
export const convergeWithinMs = 5000

/** The catch-up budget. One entry per node takes about 100 bytes, and a list of the missed deltas over 7,000. */
const maxCatchUpBytes = 3000

export const findAddsUntil = (run: Run, at: number) =>
  run.requests('add').filter((add) => add.invokedAt <= at)

/** Every change to a node's value, in time order. A node's first change is its value at startup. */
export const getChanges = memoizePerRun((run) => {
  const latest = new Map<string, number>()
  return getStoreHistory(run).allSpans.map(({ value, startEvent: event, endEvent }) => {
    const { node, at } = event
    const before = latest.get(node) ?? 0
    const after = value as number
    latest.set(node, after)
    return { node, at, before, after, event, until: endEvent?.at ?? Infinity, trigger: run.triggerOf(event) }
  })
})
type Change = ReturnType<typeof getChanges>[number]

export function* readsAreIntegers(run: Run) {
  for (const { operation, node, reply } of run.exchanges('read')) {
    const message = `${node} should reply with an integer "value", but it sent ${format.value(reply.value)}.`
    if (!Number.isInteger(reply.value)) yield failRequest(operation, { reason: 'not-an-integer', message })
  }
}

export function* readsSumOfAdds(run: Run) {
  const possibleSums = new Set([0])
  let counted = 0
  for (const change of getChanges(run)) {
    const adds = findAddsUntil(run, change.at)
    for (const add of adds.slice(counted))
      for (const total of [...possibleSums]) possibleSums.add(total + getDelta(add))
    counted = adds.length
    if (possibleSums.has(change.after)) continue
    yield fail({
      reason: 'impossible-value',
      nodes: [change.node],
      message: `${change.node}'s value was ${change.after}, which isn't the sum of any of the adds so far (${listDeltas(adds)}).`,
      steps: explainChange(adds, change),
    })
  }
}

export function* neverGoesDown(run: Run) {
  const firstDecrementAt = run.requests('add').find((add) => getDelta(add) < 0)?.invokedAt ?? Infinity
  const changes = getChanges(run)
  const fall = changes.find(({ at, before, after }) => at < firstDecrementAt && after < before)
  if (fall === undefined) return
  const { node, at, before, after, event, trigger } = fall
  const rise = changes.findLast((change) => change.node === node && change.event.id < event.id)
  yield fail({
    reason: 'value-went-down',
    nodes: [node],
    message: `${node}'s value went down from ${before} to ${after}, although no add so far was negative.`,
    steps: [
      trigger.kind === 'node' && step.sent(trigger.message),
      ...(rise ? explainChange([], rise) : []),
      ...explainChange(findAddsUntil(run, at), fall),
    ],
  })
}

export function* convergesToTotal(run: Run) {
  const adds = run.requests('add')
  const quietAt = Math.max(run.healedAt ?? 0, run.plan.faultFreeAt ?? 0, adds.at(-1)?.invokedAt ?? 0)
  yield* keepsTotal(run, quietAt + convergeWithinMs, Infinity)
  for (const { deadline, until } of findSettledIntervals(run, adds, convergeWithinMs))
    yield* keepsTotal(run, deadline, until)
}

function* keepsTotal(run: Run, deadline: number, endsAt: number) {
  const adds = run.requests('add').filter(({ invokedAt }) => invokedAt < endsAt)
  const total = sumDeltas(adds)
  for (const change of getChanges(run)) {
    const { node, after, until } = change
    if (after === total || until <= deadline || change.at >= endsAt) continue
    const at = Math.max(deadline, change.at)
    const sent = run.messages({ to: node }).filter(({ event }) => event.at > change.at && event.at < at)
    const since = adds.findLast((add) => add.node !== node)?.sent.deliveries[0]
    // A later change from a peer is a wrong merge, and not a missed count.
    const hasMissedAdd = since && (change.trigger.kind !== 'node' || change.event.id < since.id)
    const asPush = describePush(sent, Boolean(hasMissedAdd) && change.trigger.kind === 'client', at)
    const addsClause = adds.length === 1 ? 'the only add was' : `the adds (${listDeltas(adds)}) sum to`
    yield fail({
      reason: 'wrong-total',
      nodes: [node],
      message: `${node}'s value was ${after} at ${format.time(at)}, but ${addsClause} ${total}.`,
      expected: total,
      actual: after,
      steps: [
        ...explainChange(adds, change),
        ...run
          .events('partition', 'heal')
          .filter((fault) => fault.at < endsAt)
          .slice(-2)
          .map(step.fault),
        ...(hasMissedAdd
          ? explainByExchanges(run, { from: since.dest, to: node, since, until: at }, asPush)
          : asPush),
        step.missing(at, `${node}'s value should have been ${total} by now.`, { node }),
      ],
    })
  }
}

/** If a node's value last changed with its own add, that add isn't to blame, but a message that changed nothing may be. */
function describePush(sent: SentMessage[], isOwnAdd: boolean, until: number): Step[] {
  const last = sent.findLast(hasPayload)
  if (last === undefined) return []
  const hasArrived = (last.deliveries[0]?.at ?? Infinity) <= until
  return [isOwnAdd && hasArrived ? step.cause(step.received(last)) : step.sent(last)]
}

export const catchUps = subjects.define(
  'no node caught up on the adds that it missed',
  (run) => findCatchUps(run).length > 0,
)

/**
 * The grader can't see a node's memory, but it can see what a node needs in order to catch up. Repeated messages count
 * once, so that the gossip interval doesn't matter.
 */
export function* catchesUpCheaply(run: Run) {
  const adds = run.requests('add')
  for (const { node, at, after: total, event } of findCatchUps(run)) {
    const received = run
      .messages({ to: node })
      .filter(({ deliveries: [first] }) => first && first.at >= (run.healedAt ?? 0) && first.id < event.id)
    const distinct = [...groupBy(received, (sent) => getContentKey(sent.event.body)).values()]
    const bytes = sum(distinct.map(([first]) => getBodyBytes(first.event.body)))
    if (bytes < maxCatchUpBytes) continue
    const missedAdds = format.count(adds.length, 'add')
    const messageCount = format.count(distinct.length, 'distinct message')
    yield fail({
      reason: 'state-grows-with-adds',
      message:
        `${node} missed ${missedAdds}, and received ${format.bytes(bytes)} in ${messageCount} to catch up. ` +
        `It should need under ${format.bytes(maxCatchUpBytes)}, however many adds it missed. ` +
        'Send totals instead of individual adds.',
      at,
      expected: maxCatchUpBytes,
      actual: bytes,
      counted: { noun: 'message', messages: distinct.map(([first]) => first) },
      steps: [
        ...run.events('partition', 'heal').map(step.fault),
        ...received.slice(-1).map((sent) => step.received(sent)),
        step.event(event, `${node} reached the total, ${total}.`),
      ],
    })
  }
}

/** The changes with which a node that received no adds reached the total. */
function findCatchUps(run: Run) {
  const adds = run.requests('add')
  const total = sumDeltas(adds)
  return getChanges(run).filter(
    ({ node, after }) => after === total && adds.every((add) => add.node !== node),
  )
}

const maxListedDeltas = 8

function listDeltas(adds: Operation[]): string {
  const others = adds.length > maxListedDeltas ? ` and ${adds.length - maxListedDeltas} more` : ''
  return adds.slice(0, maxListedDeltas).map(getDelta).join(', ') + others || 'none'
}

const hasPayload = ({ event }: SentMessage) => Object.keys(withoutIds(event.body)).length > 1

/** Shows only the last few adds, in case the run couldn't be shrunk. */
function explainChange(adds: Operation[], { node, before, after, event, trigger }: Change) {
  return [
    ...adds.slice(-4).map((add) => step.requested(add)),
    trigger.kind === 'node' && step.received(trigger.message),
    before !== after && step.event(event, `${node}'s value changed from ${before} to ${after}.`),
  ]
}
