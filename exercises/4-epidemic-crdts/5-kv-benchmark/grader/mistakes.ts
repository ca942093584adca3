import { cite, format, groupBy, type Mistake, type Run } from '#checks'
import { divisionByZero, fireAndForget, neverForwards } from '#mistakes'
import { getStoreHistory } from '#stores'
import { type EventOf, getContentKey, type StoreWrite, type TracePoint } from '#trace'
import {
  type Counter,
  findLastWrite,
  getWrites,
  listCounted,
  measureDelays,
  summarizesDelays,
} from './checks.ts'

/** What a node with a particular bug would report for `field` just before an event. */
type Miscount = { field: Counter; description: string; count(run: Run, node: string, at: TracePoint): number }

const miscountGossip = (description: string, count: (sends: EventOf<'send'>[]) => number): Miscount => ({
  field: 'total_gossip_msgs',
  description,
  count: (run, node, at) => count(listCounted(run, node, at).total_gossip_msgs.map(({ event }) => event)),
})

const miscountWrites = (description: string, countExtra: Miscount['count']): Miscount => ({
  field: 'total_writes',
  description,
  count: (run, node, at) => listCounted(run, node, at).total_writes.length + countExtra(run, node, at),
})

const withReplicatedWrites = [
  miscountWrites('"bench_write" messages it received, including those from peers', (run, node, { id }) => {
    const arrivals = run.messages({ to: node, type: 'bench_write' }).flatMap(({ deliveries }) => deliveries)
    return arrivals.filter((arrival) => arrival.id < id).length
  }),
  miscountWrites(
    'writes it stored, including those from peers',
    (run, node, at) => measureDelays(run, node, at).length,
  ),
]

const listTypes = (run: Run) => [...new Set(run.forwards().map(({ event }) => event.body.type))]

/** A retry is a message that a timer repeats. Each type is tried separately, because periodic digests repeat too. */
const listWithoutRetries = (run: Run) =>
  listTypes(run).map((type) =>
    miscountGossip(`messages it sent, excluding retransmissions of "${type}"`, (sends) => {
      const ofType = sends.filter(({ body }) => body.type === type)
      const copies = groupBy(ofType, ({ dest, body }) => `${dest} ${getContentKey(body)}`)
      const repeats = [...copies.values()].flatMap((group) => group.slice(1))
      return sends.length - repeats.filter((send) => run.triggerOf(send).kind === 'timer').length
    }),
  )

const rounds = miscountGossip(
  'times it sent one or more messages',
  (sends) => new Set(sends.map(({ cause }) => cause)).size,
)

const allGossip = miscountGossip('messages it sent', (sends) => sends.length)

/** Empty if every report is 0, because counting nothing at all is a different bug. */
function listWithoutEachType(run: Run): Miscount[] {
  if (run.exchanges('bench_report').every(({ reply }) => reply.total_gossip_msgs === 0)) return []
  const exclude = (type: string) =>
    miscountGossip(
      `messages it sent, excluding "${type}"`,
      (sends) => sends.filter(({ body }) => body.type !== type).length,
    )
  return listTypes(run).map(exclude)
}

export const mistakes: Mistake[] = [
  divisionByZero({
    requestType: 'bench_report',
    ratioField: 'msgs_per_write',
    denominatorType: 'bench_write',
  }),
  {
    slug: 'counts-replicated-writes',
    title: 'Replicated writes counted as client writes',
    cause:
      'total_writes includes writes that arrived from peers, so the cluster counts a write more than once.',
    fix: 'Check that total_writes counts only the bench_write requests from clients.',
    reasons: ['wrong-total-writes'],
    evidence: (run) => citeMiscount(run, withReplicatedWrites),
    isRefutedBy: (run) => !findMatch(run, withReplicatedWrites),
  },
  {
    slug: 'uncounted-retries',
    title: 'Repeated messages are not counted',
    cause:
      "The node's count leaves out messages that a timer sends again, such as retries, so it underreports its traffic.",
    fix: 'Increment the counter for each one-way message or request to a peer, even for a retry.',
    reasons: ['wrong-total-gossip-msgs'],
    evidence: (run) => citeMiscount(run, listWithoutRetries(run)),
    isRefutedBy: (run) => !findMatch(run, listWithoutRetries(run)),
  },
  {
    slug: 'counts-rounds',
    title: 'Rounds counted instead of messages',
    cause:
      'The node counts rounds or writes in total_gossip_msgs, but it should count one message per recipient.',
    fix: 'Increment the counter inside the loop over the peers.',
    reasons: ['wrong-total-gossip-msgs'],
    evidence: (run) => citeMiscount(run, [rounds]),
    isRefutedBy: (run) => !findMatch(run, [rounds]),
  },
  {
    slug: 'uncounted-message-type',
    title: 'One message type is not counted',
    cause:
      'The node leaves one message type out of total_gossip_msgs. ' +
      'The total should include standalone acks and update requests, as well as messages that carry data.',
    fix: "Route every message to a peer through one function that increments the counter. Don't count replies.",
    reasons: ['wrong-total-gossip-msgs'],
    evidence: (run) => citeMiscount(run, listWithoutEachType(run)),
    /** The count is correct in a run that never sends the uncounted type. */
    isRefutedBy: (run) => !findMatch(run, [allGossip, ...listWithoutEachType(run)]),
  },
  {
    slug: 'measures-from-timestamp',
    title: "Samples measured from an entry's timestamp",
    cause:
      'When writes to a key share a millisecond, each gets a higher timestamp than the last. ' +
      "The timestamps run ahead of the writer's clock, so samples that start from them are too short.",
    fix: "Send the time on the writer's clock in a field of its own, and measure from that.",
    reasons: ['wrong-delay-p50', 'wrong-delay-p95', 'wrong-delay-max'],
    evidence: citeLagsFromTimestamps,
  },
  neverForwards,
  fireAndForget,
]

/** The first miscount that predicts every report in the run. */
function findMatch(run: Run, miscounts: Miscount[]): Miscount | undefined {
  return miscounts.find(({ field, count }) =>
    run.exchanges('bench_report').every(({ node, reply, arrival, replyEvent }) => {
      const reported = Number(reply[field])
      return reported >= count(run, node, arrival) && reported <= count(run, node, replyEvent)
    }),
  )
}

/** Cites the wrong reports, if one of the miscounts explains the whole run. */
function* citeMiscount(run: Run, miscounts: Miscount[]) {
  const match = findMatch(run, miscounts)
  if (match === undefined) return
  const { field, description } = match
  for (const { operation, node, at, reply, arrival, replyEvent } of run.exchanges('bench_report')) {
    const countAt = (point: TracePoint) => listCounted(run, node, point)[field].length
    const reported = Number(reply[field])
    if (reported >= countAt(arrival) && reported <= countAt(replyEvent)) continue
    const text =
      `At ${format.time(at)}, ${node} reported ${field}: ${reported} instead of ${countAt(arrival)}. ` +
      `The reported value is the number of ${description}.`
    yield cite([operation], text)
  }
}

/** Each write's timestamp in a store that raises it to 1 ms above the entry that it replaces. */
function predictTimestamps(run: Run): (write: StoreWrite) => number {
  const timestamps = new Map<StoreWrite, number>()
  const getTimestamp = (write: StoreWrite) => timestamps.get(write) ?? write.received.at
  for (const write of getWrites(run)) {
    const { node, key, received } = write
    const replaced = findLastWrite(run, getStoreHistory(run).entryAt(node, key, received.id), received.id)
    if (replaced) timestamps.set(write, Math.max(received.at, getTimestamp(replaced) + 1))
  }
  return getTimestamp
}

/** Cites the wrong reports, if measuring from raised timestamps explains every report in the run. */
function* citeLagsFromTimestamps(run: Run) {
  const getTimestamp = predictTimestamps(run)
  const reports = run.exchanges('bench_report')
  const explainsAll = reports.every(({ node, reply, arrival }) =>
    summarizesDelays(reply.convergence_ms, measureDelays(run, node, arrival, getTimestamp)),
  )
  if (!explainsAll) return
  for (const { operation, node, reply, arrival } of reports) {
    if (summarizesDelays(reply.convergence_ms, measureDelays(run, node, arrival))) continue
    const text = `${node}'s times are too short. They match timestamps that rise by 1 ms with each write in a burst.`
    yield cite([operation], text)
  }
}
