import {
  abbreviateValue,
  fail,
  format,
  groupBy,
  maxBy,
  memoizePerRun,
  pairwise,
  type Run,
  step,
  subjects,
  sum,
} from '#checks'
import { findIdleIntervals } from '#gossip'
import {
  type EventOf,
  envelopeBytes,
  getMessageBytes,
  getStartMs,
  type Operation,
  type SentMessage,
  type TraceEvent,
  type Value,
  valueKey,
} from '#trace'
import { findDelayedReply, findEndOfHandler } from '../../../shared/delayed-replies.ts'

/** The maximum time between the exchanges that a node initiates. */
const intervalMs = 500

/**
 * The convergence deadline after the last write or heal. It allows eight rounds of push-pull exchanges (500 ms plus up
 * to six 20 ms messages each), after which ten nodes still differ with probability below 10⁻⁷. See grader.test.ts.
 */
export const deadlineMs = 5000

/** Each node's budget, averaged over `forMs`. It starts `afterMs` after convergence, so that exchanges can finish. */
export const idle = { bytesPerSecond: 2000, afterMs: 1000, forMs: 10_000 }

/** The budget for a repair, as a fraction of the full state's size. It includes `drainMs` after convergence. */
export const repairBudget = { fraction: 0.2, drainMs: 500 }

/** With this many exchanges that transfer values, a push-pull protocol will have used both directions. */
const minExchanges = 12

/** A longer digest is quoted with a checksum, so two different ones still look different. */
const maxDigestWidth = 24

export function* digestsMatchSets(run: Run) {
  for (const { isCollision, earlier, later } of findConflicts(getDigestSamples(run)))
    yield fail({
      reason: isCollision ? 'digest-collision' : 'unstable-digest',
      message: isCollision
        ? 'Two different sets have the same digest, so nodes with these sets would skip a repair that they need. ' +
          'The hash may ignore their difference, or the digest may not have been updated.'
        : 'The same set produced two different digests. Equal sets must have equal digests.',
      at: later.at,
      steps: [earlier, later].map(({ replyEvent, text }) => step.decisive(step.event(replyEvent, text))),
    })
}

/**
 * Each reply to a `digest` request, with the node's values at the time, in insertion order. It leaves out a delayed
 * reply if the set changed in the meantime, because that digest may be of any state in between.
 */
export const getDigestSamples = memoizePerRun((run) =>
  run.exchanges('digest').flatMap((exchange) => {
    const { operation, node, arrival, reply } = exchange
    const values = run.replicas.valuesAt(node, arrival)
    const delayed = findDelayedReply(operation)
    if (delayed && run.replicas.valuesAt(node, findEndOfHandler(run, delayed)).length !== values.length)
      return []
    const json = JSON.stringify(values)
    const contents = json.length <= 60 ? format.value(values) : format.count(values.length, 'value')
    const quote = abbreviateValue(format.value(reply.digest), maxDigestWidth)
    const text = `${node} had ${contents} and returned the digest ${quote}.`
    const set = values.map(valueKey).sort().join()
    return { ...exchange, values, set, digest: valueKey(reply.digest ?? null), text }
  }),
)

export type DigestSample = ReturnType<typeof getDigestSamples>[number]

/** Equal sets with different digests, and collisions: different sets with equal digests. */
export function findConflicts(samples: DigestSample[]) {
  return samples.flatMap((later) => {
    const sameSet = samples.find(({ set }) => set === later.set) ?? later
    const sameDigest = samples.find(({ digest }) => digest === later.digest) ?? later
    return [
      ...(sameSet.digest === later.digest ? [] : [{ isCollision: false, earlier: sameSet, later }]),
      ...(sameDigest.set === later.set ? [] : [{ isCollision: true, earlier: sameDigest, later }]),
    ]
  })
}

export function* keepsInterval(run: Run) {
  for (const node of run.nodes) {
    const starts = run.forwards({ from: node }).filter((sent) => run.triggerOf(sent).kind === 'timer')
    const startedAt = getStartMs(run.plan, node)
    const times = starts.map(({ event }) => Math.max(startedAt, event.at))
    for (const [from, to] of pairwise([startedAt, ...times, run.endsAt])) {
      // The extra millisecond allows for floating-point error.
      if (to - from <= intervalMs + 1) continue
      const silence = format.time(to - from)
      const action = from === startedAt ? 'started' : 'initiated an exchange'
      yield fail({
        reason: to === run.endsAt ? 'missing-exchange' : 'late-exchange',
        message:
          `${node} went ${silence} without initiating an exchange. ` +
          `Its timer should start one at least every ${intervalMs} ms.`,
        expected: intervalMs,
        actual: to - from,
        steps: [
          step.note(from, `${node} ${action}.`, { node }),
          step.missing(from + intervalMs, `${node} should have initiated an exchange by now.`, { node }),
        ],
      })
    }
  }
}

export const exchangedValues = subjects.define('no exchange transferred a value', (run) =>
  run.events('learn').some((learn) => findExchangeStart(run, learn)),
)

/** Fails if only initiators, or only responders, ever learned values from exchanges. */
export function* repairsBothSides(run: Run) {
  const transfers = run.events('learn').flatMap((learn) => {
    const traced = findExchangeStart(run, learn)
    const start = traced && traced.id === learn.cause ? findOpeningOfDeferred(run, learn) : traced
    if (start === undefined) return []
    const initiator = start.kind === 'send' ? start.src : start.node
    return { learn, start, initiator, learner: learn.node === initiator ? 'initiator' : 'responder' }
  })
  const exchanges = groupBy(transfers, ({ start }) => start).size
  const [first] = transfers
  if (!first || exchanges < minExchanges || transfers.some(({ learner }) => learner !== first.learner)) return
  const { learn, start, initiator, learner } = first
  const count = transfers.filter((other) => other.learn.cause === learn.cause).length
  const other = learner === 'responder' ? initiator : (run.triggerOf(learn).from ?? 'The responder')
  yield fail({
    reason: learner === 'responder' ? 'push-only' : 'pull-only',
    message:
      `In all ${exchanges} exchanges that transferred values, only the ${learner} learned any. ` +
      'Both sides should get the values they lack.',
    steps: [
      step.event(start, `${initiator} initiated an exchange.`),
      step.cause(
        step.event(
          learn,
          `${learn.node} learned ${format.count(count, 'value')} from it. ${other} learned nothing.`,
        ),
      ),
    ],
  })
}

/** Fails if an exchange repaired one node, and gave the other none of the values it lacked. */
export function* repairsBothSidesEveryTime(run: Run) {
  const learnsByStart = groupBy(run.events('learn'), (learn) => findExchangeStart(run, learn))
  for (const [start, messages] of groupBy(run.messages(), ({ event }) => findExchangeStart(run, event))) {
    // A timer that sends values may just be forwarding them, which needs to go only one way.
    const opening = messages.find(({ event }) => run.replicas.countValuesIn(event.body) === 0)?.event
    if (start === undefined || opening?.cause !== start.id) continue
    // The second half may wait for a timer, so an exchange gets at least one interval, without a new partition.
    const to = Math.max(start.at + intervalMs, ...messages.map((sent) => sent.deliveries[0]?.at ?? Infinity))
    if (to > run.endsAt || run.partitions.some(({ from }) => from >= start.at && from <= to)) continue
    const { src, dest } = opening
    const [learn, ...others] =
      learnsByStart.get(start)?.filter(({ node }) => node === src || node === dest) ?? []
    if (learn === undefined || others.some(({ node }) => node !== learn.node)) continue
    const [repaired, other] = learn.node === src ? [src, dest] : [dest, src]
    const isLacking = (value: Value) => (run.replicas.learned(value).get(other)?.at ?? Infinity) > to
    const value = run.replicas.valuesAt(repaired, start).find(isLacking)
    if (value === undefined || run.triggerOf(learn).from !== other) continue
    const shown = format.value(value)
    yield fail({
      reason: 'one-sided-exchange',
      message: `An exchange repaired ${repaired}, but not ${other}. Both sides should get the values they lack.`,
      value,
      steps: [
        step.event(opening, `${src} initiated an exchange with ${dest}. ${repaired} had ${shown}.`),
        step.event(learn, `${repaired} learned ${format.count(others.length + 1, 'value')} from it.`),
        step.missing(to, `${other} learned nothing from it, and still lacked ${shown}.`, { node: repaired }),
      ],
    })
  }
}

/** Follows causes back to the timer or startup that began the exchange. Undefined if a client began it. */
function findExchangeStart(run: Run, effect: TraceEvent): EventOf<'timer' | 'start'> | undefined {
  for (let event: TraceEvent | undefined = effect; event; event = run.trace.events[event.cause ?? -1]) {
    const { kind, message } = run.triggerOf(event)
    // A timer set while handling a peer's request is a delayed response. Any other timer starts a new exchange.
    const isResponse = kind === 'node' && !message.isReply
    if (event.kind === 'start' || (event.kind === 'timer' && !isResponse)) return event
    if (kind === 'client') break
  }
  return undefined
}

/**
 * The message that opened the exchange which brought a value that a node stored from a timer. Such a node may respond
 * from a timer too, which breaks the chain of causes. So this considers every recent message that could have brought the
 * value, and every recent opening before those. It's undefined if they leave the node's role in doubt.
 */
function findOpeningOfDeferred(run: Run, { node, value, id }: EventOf<'learn'>): EventOf<'send'> | undefined {
  const isOwnWrite = ({ node: target, request }: Operation) => target === node && request.message === value
  if (run.requests('broadcast').some(isOwnWrite)) return undefined
  const openings = getOpenings(run)
  const received = run
    .messages({ to: node })
    .flatMap(({ event, deliveries: [first] }) =>
      first && first.id < id && !openings.has(event) ? event : [],
    )
  const carriers = received.filter(({ body }) => run.replicas.isCarriedBy(body, value))
  // No message shows a value that is encoded.
  const candidates = takeRecent(carriers.length > 0 ? carriers : received).flatMap((message) => {
    const pair = [message.src, message.dest]
    const earlier = [...openings].filter(
      ({ id, src, dest }) => id < message.id && pair.includes(src) && pair.includes(dest),
    )
    return earlier.length > 0 ? takeRecent(earlier) : message
  })
  return new Set(candidates.map(({ src }) => src === node)).size === 1 ? candidates.at(-1) : undefined
}

/** The messages that were sent within one interval of the last. */
const takeRecent = (sends: EventOf<'send'>[]): EventOf<'send'>[] =>
  sends.filter(({ at }) => at >= (sends.at(-1)?.at ?? 0) - intervalMs)

/** The messages without values that a timer sent, and that have the type, fields and flags of the first, which can't have been a response. */
const getOpenings = memoizePerRun((run) => {
  const sends = run
    .forwards()
    .flatMap(({ event }) => (run.replicas.countValuesIn(event.body) === 0 ? event : []))
  const [first] = sends
  const getShape = ({ body }: EventOf<'send'>): string =>
    [
      body.type,
      ...Object.entries(body).map(([key, value]) => (typeof value === 'boolean' ? `${key}=${value}` : key)),
    ]
      .sort()
      .join()
  const fromTimers = sends.filter((send) => run.triggerOf(send).kind === 'timer')
  return new Set(fromTimers.filter((send) => first && getShape(send) === getShape(first)))
})

const getIdleIntervals = memoizePerRun((run) =>
  findIdleIntervals(run, idle.afterMs).filter(({ from, to }) => to - from >= idle.forMs),
)

export const trafficInSync = subjects.all(
  subjects.messages,
  subjects.storedValues,
  subjects.define('the nodes were never in sync for long enough', (run) => getIdleIntervals(run).length > 0),
)

/** Judges the first idle interval that is long enough. */
export function* limitsIdleTraffic(run: Run) {
  const { bytesPerSecond, forMs } = idle
  const from = getIdleIntervals(run)[0]?.from
  if (from === undefined) return
  const seconds = forMs / 1000
  for (const node of run.nodes) {
    const sent = run.messages({ from: node, since: from, before: from + forMs })
    const bytes = sum(sent.map(getMessageBytes))
    if (bytes <= bytesPerSecond * seconds) continue
    const rate = format.number(bytes / seconds)
    yield fail({
      reason: 'idle-traffic-too-high',
      message:
        `After convergence, ${node} sent ${format.number(bytes)} bytes in ${format.time(forMs)}, or ${rate} bytes/s. ` +
        `The limit is ${format.number(bytesPerSecond)} bytes/s.`,
      at: from,
      expected: bytesPerSecond * seconds,
      actual: bytes,
      counted: { noun: 'message', messages: sent, sizeOf: getMessageBytes },
      steps: [step.note(from, 'All nodes had the same values.'), describeLargest(run, sent)],
    })
  }
}

export const repairsAfterHeal = subjects.define(
  'no value was repaired after the partition',
  (run) => measureRepair(run) !== undefined,
)

export function* limitsRepairCost(run: Run) {
  const repair = measureRepair(run)
  if (repair === undefined || repair.bytes <= repair.maxBytes) return
  const { from, to, sent, bytes, maxBytes, fullStateBytes, description } = repair
  const share = format.percent(repairBudget.fraction)
  const fullStateSize = format.number(fullStateBytes)
  yield fail({
    reason: 'repair-too-expensive',
    message:
      `Repairing ${description} took ${format.number(bytes)} bytes. ` +
      `The limit is ${format.number(maxBytes)}: ${share} of one ${fullStateSize}-byte message with all values.`,
    at: from,
    expected: maxBytes,
    actual: bytes,
    counted: { noun: 'message', messages: sent, sizeOf: getMessageBytes },
    steps: [
      step.note(from, `The partition healed. Traffic counts until ${format.time(to)}.`),
      describeLargest(run, sent),
    ],
  })
}

/** The traffic from the heal until convergence, and the size of one full-state message. Undefined without a repair. */
export function measureRepair(run: Run) {
  const from = run.healedAt ?? Number.POSITIVE_INFINITY
  const repairs = run.events('learn').filter(({ at }) => at >= from)
  const last = repairs.at(-1)
  if (last === undefined) return undefined
  const to = last.at + repairBudget.drainMs
  const sent = run.messages({ since: from, before: to })
  const values = [...run.replicas.stored]
  const fullStateBytes = envelopeBytes('n1', 'n2', { type: 'sync', messages: values })
  const maxBytes = Math.floor(repairBudget.fraction * fullStateBytes)
  const repairedCount = new Set(repairs.map(({ value }) => value)).size
  const description = `${repairedCount} of ${format.count(values.length, 'value')}`
  return { from, to, sent, bytes: sum(sent.map(getMessageBytes)), maxBytes, fullStateBytes, description }
}

function describeLargest(run: Run, messages: SentMessage[]) {
  const largest = maxBy(messages, getMessageBytes)
  if (largest === undefined) return undefined
  const { src, dest, body } = largest.event
  const size = format.number(getMessageBytes(largest))
  const messageCount = format.count(messages.length, 'message')
  const text = `${src} sent ${dest} ${format.type(body.type)} of ${size} bytes, the largest of ${messageCount}.`
  const known = [...run.replicas.valuesIn(body)].filter((value) =>
    run.replicas.has(dest, value, largest.event),
  )
  // A single match may be a coincidence, such as a count that equals a value.
  if (known.length < 2) return step.event(largest.event, text)
  return step.event(
    largest.event,
    `${text} It carried ${format.count(known.length, 'value')} that ${dest} already had.`,
  )
}
