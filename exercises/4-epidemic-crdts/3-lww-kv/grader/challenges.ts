import { attack, type Challenge, notMet } from '#challenges'
import { fail, failRequest, format, type Run, step, sum } from '#checks'
import {
  compareEntries,
  compareKey,
  describeDeviation,
  describeWrite,
  type EntrySpan,
  getStoreHistory,
  getWritesByEntry,
} from '#stores'
import { findStoreWrites, type StoreWrite } from '#trace'

const { send, wait, partition, skew } = attack
const write = { type: 'write', key: 'x' }
const readKey = { type: 'kv_read', key: 'x' }
const merge = (value: string, ts: number, node: string) => ({
  type: 'kv_merge',
  entries: { x: { value, ts, node } },
})
const red = merge('red', 100, 'n1')
const green = merge('green', 200, 'n2')
const blue = merge('blue', 100, 'n3')

const minGapMs = 3000

export const challenges: Challenge[] = [
  {
    slug: 'older-wins',
    title: 'The older write wins',
    goal: 'Make an acknowledged write lose to one that was made at least 3 s earlier.',
    cluster: 3,
    requests: [write, readKey],
    faults: { skew: 1, partition: 1 },
    evaluate: losesToOlderWrite,
    hint: "A node beats any timestamp that it has seen, however far ahead it is. What about one that it hasn't seen?",
    lesson:
      'Neither write had seen the other, so only the clocks decided, and one was wrong. ' +
      'The version vectors in task 4.4 detect such a conflict, and keep both writes.',
    attacks: () => [
      [skew('n1', 60_000), partition('n1'), send('n1', write), wait(4000), send('n2', write), wait(1000)],
    ],
  },
  {
    slug: 'unwritable-key',
    title: "The key can't be written",
    program: 'mistakes/wall-clock-only.ts',
    goal: 'Make a node acknowledge a write and never store it, at a time when every clock is correct.',
    cluster: 3,
    requests: [write, readKey],
    faults: { skew: 2 },
    evaluate: ignoresWrite,
    hint: 'A clock can be set right again. A timestamp that it has already issued cannot.',
    lesson:
      'An entry from the future beats every write until real time catches up, long after the clock is fixed.',
    source: {
      title: 'The trouble with timestamps',
      url: 'https://aphyr.com/posts/299-the-trouble-with-timestamps',
    },
    attacks: () => [
      [skew('n1', 60_000), send('n1', write), wait(1000), skew('n1', -60_000), wait(2000), send('n2', write)],
    ],
    fixes: [
      {
        advice:
          "Stamp each write with the clock's time, or 1 ms above the entry that it replaces if that is later. Timestamps are in seconds.",
        program: 'repairs/unwritable-key.ts',
      },
    ],
  },
  {
    slug: 'no-tie-breaker',
    title: 'A tie is never broken',
    program: 'mistakes/no-tie-breaker.ts',
    goal: 'Make the nodes disagree about x for good.',
    cluster: 3,
    requests: [red, green, blue, readKey],
    faults: { partition: 1 },
    evaluate: neverConverges,
    hint: 'Read the condition in merge. For which two entries is it false in both directions?',
    lesson: 'With equal timestamps, each node keeps the entry that it got first, so gossip changes nothing.',
    attacks: () => [[send('n1', red), send('n3', blue)]],
    fixes: [
      {
        advice: 'On equal timestamps, keep the entry with the higher node ID, compared as strings.',
        program: 'repairs/no-tie-breaker.ts',
      },
    ],
  },
]

const findAckedWrites = (run: Run) =>
  findStoreWrites(run.index, 'write').filter(({ acknowledged }) => acknowledged)

function losesToOlderWrite(run: Run) {
  const writes = findAckedWrites(run)
  const last = writes.at(-1)
  const winner = writes.findLast(({ entryId }) => run.replicas.nodesMissing(entryId).length === 0)
  if (!last || writes.length < 2) return notMet('The goal needs two acknowledged writes.')
  if (winner === undefined) return notMet('No write ended up on every node.')
  if (winner === last) return notMet(`The latest write, x = ${format.value(last.value)}, won on every node.`)
  const gapMs = last.received.at - winner.received.at
  const lostValue = format.value(last.value)
  const winningValue = format.value(winner.value)
  const message =
    `x = ${lostValue} at ${last.node} lost to x = ${winningValue}, ` +
    `which ${winner.node} wrote ${format.time(gapMs)} earlier.`
  if (gapMs < minGapMs) return notMet(`${message} It must be at least 3 s.`)
  const lostAt = getStoreHistory(run).spansOfEntry(last.node, last).at(-1)?.endEvent?.at ?? last.received.at
  const loss = `${last.node} lost x = ${lostValue} to the older write.`
  return failRequest(last.operation, {
    reason: 'newest-write-lost',
    message,
    value: last.entryId,
    winners: [last.entryId],
    steps: [
      step.requested(winner.operation),
      step.replied(winner.operation),
      step.cause(step.missing(lostAt, loss, { node: last.node })),
    ],
  })
}

/** How far ahead a node's clock was when a write arrived, in ms. */
const getSkew = (run: Run, node: string, { received }: StoreWrite) =>
  sum(run.events('clock').map((jump) => (jump.node === node && jump.id < received.id ? jump.stepMs : 0)))

function* ignoresWrite(run: Run) {
  for (const ignored of findAckedWrites(run).toReversed()) {
    const { node, value, entryId } = ignored
    if (run.replicas.learned(entryId).size > 0) continue
    const skewed = run.nodes.find((other) => getSkew(run, other, ignored) !== 0)
    const summary = `${node} acknowledged x = ${format.value(value)} and never stored it`
    if (skewed) yield notMet(`${summary}, but the clock of ${skewed} was wrong at the time.`)
    else
      yield fail({
        reason: 'write-ignored',
        message: `${summary}.`,
        value: entryId,
        steps: explainIgnoredWrite(run, ignored),
      })
  }
  yield notMet('Every acknowledged write was stored, at least for a moment.')
}

/** The write whose entry the node kept instead, and the two timestamps. */
function explainIgnoredWrite(run: Run, ignored: StoreWrite) {
  const { node, key, received, operation } = ignored
  const held = getStoreHistory(run).entryAt(node, key, received.id)
  const kept = findAckedWrites(run).find(({ entryId }) => entryId === held?.entryId)
  if (kept === undefined) return [step.requested(operation), step.replied(operation)]
  const skewMs = getSkew(run, kept.node, kept)
  const toVersion = ({ value, operation: { reply } }: StoreWrite) => ({
    value,
    ts: typeof reply?.body.ts === 'number' ? reply.body.ts : undefined,
  })
  const comparison = compareKey(node, key, { had: [toVersion(kept)], assigned: [toVersion(ignored)] })
  return [
    describeWrite(kept, skewMs > 0 ? `, whose clock was ${format.duration(skewMs)} ahead` : ''),
    step.cause({ ...describeWrite(ignored), comparison }),
  ]
}

function neverConverges(run: Run) {
  const [first, ...others] = run.nodes.flatMap((node) => getStoreHistory(run).entryAt(node, 'x') ?? [])
  const rival = others.find(({ entryId }) => entryId !== first?.entryId)
  if (!first || !rival) return notMet('The nodes agree about x.')
  return fail({
    reason: 'not-converged',
    message:
      `${first.startEvent.node} still has ${format.value(first.value)}, ` +
      `and ${rival.startEvent.node} still has ${format.value(rival.value)}.`,
    at: run.endsAt,
    steps: explainDisagreement(run, [first, rival]),
  })
}

/** The clients' merges, and the first message that brought the winning entry to a node that kept another. */
function explainDisagreement(run: Run, held: EntrySpan[]) {
  const entries = [red, green, blue].map((request) => request.entries.x).sort(compareEntries)
  const winner = entries.findLast(({ value }) => held.some((span) => span.value === value))
  const merges = entries.map(({ value, ts }) => {
    const span = held.find((other) => other.value === value)
    const request = span && getWritesByEntry(run).get(span.entryId)?.[0]
    return (
      request &&
      step.event(request.sent.event, `${request.client} sent ${request.node} "${value}" with ts ${ts}.`)
    )
  })
  const [rejection] = held
    .flatMap(({ value, startEvent }) => {
      const loser = entries.find((entry) => entry.value === value)
      if (!winner || !loser || loser === winner) return []
      const delivery = run
        .messages({ to: startEvent.node, carrying: winner.value })
        .flatMap(({ deliveries }) => deliveries)
        .find(({ id }) => id > startEvent.id)
      // With the node IDs, the comparison would name the fix.
      const kept = [{ value, ts: loser.ts }]
      return describeDeviation(run, delivery, 'x', {
        had: kept,
        received: [{ value: winner.value, ts: winner.ts }],
        has: kept,
      })
    })
    .sort((a, b) => a.at - b.at)
  return [
    ...merges,
    ...(rejection ? [rejection] : held.map(({ startEvent }) => step.stateChanged(startEvent))),
  ]
}
