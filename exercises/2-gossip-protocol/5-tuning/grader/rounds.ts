import { fail, format, groupBy, pairwise, type Run, skip, step, sum } from '#checks'
import { getContentKey, type SentMessage } from '#trace'
import { findDelayedReply } from '../../../shared/delayed-replies.ts'

const sync = 'gossip_sync'

/** The fraction by which the number of rounds may be off, besides one round at either end. */
const tolerance = 0.1

/** A jittered timer's count may also be off by this many standard deviations, so chance fails about one grading in 10,000. */
const maxDeviations = 4.5

/** After `configure`, a node's timer must send rounds of that size, at that rate. Its other messages are up to it. */
export function* followsConfiguration(run: Run) {
  const periods = listPeriods(run)
  if (periods.length === 0) yield skip('no node replied to "configure"')
  const jitter = measureJitter(periods.map(({ rounds }) => rounds.map(([{ event }]) => event.at)))
  for (const { operation, node, request, start, end, rounds } of periods) {
    const fanout = Number(request.fanout)
    const intervalMs = Number(request.gossip_interval_ms)
    const size = Math.min(fanout, run.nodes.length - 1)
    for (const round of rounds) {
      const peers = [...new Set(round.map(({ event }) => event.dest))].filter((peer) => peer !== node)
      if (peers.length === size && round.length === size) continue
      const expectedPeers = format.count(size, 'peer')
      const actualPeers = format.count(peers.length, 'peer')
      yield fail({
        reason: 'wrong-round-size',
        message:
          `${node} was configured with fanout ${fanout}, ` +
          `so a round should send one "${sync}" to each of ${expectedPeers}, all at once. ` +
          `It sent ${round.length} to ${actualPeers}.`,
        expected: size,
        actual: peers.length,
        steps: [
          step.requested(operation),
          step.event(round[0].event, `${node} gossiped to ${format.list(peers)}.`),
        ],
      })
    }
    const expected = (end - start.at) / intervalMs
    const samplingError = maxDeviations * jitter * Math.sqrt(expected)
    if (Math.abs(rounds.length - expected) <= 1 + tolerance * expected + samplingError) continue
    const count = format.count(rounds.length, 'round')
    const expectedRounds = format.count(Math.round(expected), 'round')
    const duration = format.duration(end - start.at)
    yield fail({
      reason: 'wrong-round-rate',
      message:
        `${node} was configured with a ${intervalMs} ms interval, ` +
        `so its timer should have run about ${expectedRounds} of "${sync}" in the next ${duration}. ` +
        `It ran ${rounds.length}.`,
      expected: Math.round(expected),
      actual: rounds.length,
      steps: [step.requested(operation), step.note(end, `${node} had run ${count}.`, { node })],
    })
  }
  if (periods.length > 0) yield findEmptyRounds(run)
}

/** Each `configure`, with the node's rounds until its next one. */
function listPeriods(run: Run) {
  const changes = run.exchanges('configure')
  // A node may skip a round when it has nothing new, so the check ends with the writes.
  const lastWriteAt = run.requests('broadcast').at(-1)?.invokedAt ?? 0
  return changes.map((change) => {
    const { operation, node, arrival } = change
    // Until the node replies, it may follow either settings.
    const start = findDelayedReply(operation) ?? arrival
    const next = changes.find((other) => other.node === node && other.arrival.id > arrival.id)
    const end = next?.arrival.at ?? lastWriteAt
    const sends = listRoundMessages(run, node).filter(({ event }) => event.id > start.id && event.at < end)
    return { ...change, start, end, rounds: [...groupBy(sends, ({ event }) => event.cause).values()] }
  })
}

/**
 * The coefficient of variation of the gaps between rounds, pooled over all periods because one has too few. It's 0 for a
 * fixed timer, and 1 for exponential waits. Over n intervals, the count's standard deviation is √n times this.
 */
function measureJitter(roundTimes: number[][]): number {
  const gapsByPeriod = roundTimes.map((times) => pairwise(times).map(([from, to]) => to - from))
  const squares = gapsByPeriod.flatMap((gaps) =>
    gaps.map((gap) => (gap / (sum(gaps) / gaps.length || 1) - 1) ** 2),
  )
  return Math.min(1, Math.sqrt(sum(squares) / Math.max(1, squares.length - roundTimes.length)))
}

const listRoundMessages = (run: Run, from?: string) =>
  run.forwards({ ...(from && { from }), type: sync }).filter((sent) => run.triggerOf(sent).kind === 'timer')

/** Rounds that never differ, and whose responses never differ, can't be spreading or repairing anything. */
function findEmptyRounds(run: Run) {
  const sends = listRoundMessages(run)
  const responses = run.messages().filter((sent) => run.triggerOf(sent).body?.type === sync)
  const varies = (messages: SentMessage[]) =>
    [...groupBy(messages, ({ event }) => event.src).values()].some(
      (own) => new Set(own.map(({ event }) => getContentKey(event.body))).size > 1,
    )
  const last = sends.at(-1)
  if (last === undefined || varies(sends) || varies(responses)) return undefined
  const valueCount = format.count(run.replicas.stored.size, 'value')
  return fail({
    reason: 'empty-rounds',
    message:
      `Clients wrote ${valueCount}, but no node's "${sync}" ever changed. ` +
      'A round must carry values, or a summary of them such as a digest.',
    steps: [step.sent(last)],
  })
}
