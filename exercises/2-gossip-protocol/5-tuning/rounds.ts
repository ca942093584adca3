import { fail, format, groupBy, type Run, skip, step } from '#checks'
import { getContentKey, type SentMessage } from '#trace'

const sync = 'gossip_sync'

/** The fraction by which the number of rounds may be off, besides one round at either end. */
const tolerance = 0.1

/** After `configure`, a node's timer must send rounds of that size, at that rate. Its other messages are up to it. */
export function* followsConfiguration(run: Run) {
  const changes = run.exchanges('configure')
  if (changes.length === 0) yield skip('no node replied to "configure"')
  // A node may skip a round when it has nothing new, so the check ends with the writes.
  const lastWriteAt = run.requests('broadcast').at(-1)?.invokedAt ?? 0
  for (const { operation, node, request, arrival } of changes) {
    const next = changes.find((other) => other.node === node && other.arrival.id > arrival.id)
    const end = next?.arrival.at ?? lastWriteAt
    const [fanout, intervalMs] = [Number(request.fanout), Number(request.gossip_interval_ms)]
    const sends = listRoundMessages(run, node).filter(({ event }) => event.id > arrival.id && event.at < end)
    const rounds = [...groupBy(sends, ({ event }) => event.cause).values()]
    const size = Math.min(fanout, run.nodes.length - 1)
    for (const round of rounds) {
      const peers = [...new Set(round.map(({ event }) => event.dest))].filter((peer) => peer !== node)
      if (peers.length === size && round.length === size) continue
      yield fail({
        reason: 'wrong-round-size',
        message: `${node} was configured with fanout ${fanout}, so a round should send one "${sync}" to each of ${format.count(size, 'peer')}, all at once. It sent ${round.length} to ${format.count(peers.length, 'peer')}.`,
        expected: size,
        actual: peers.length,
        steps: [
          step.requested(operation),
          step.event(round[0].event, `${node} gossiped to ${format.list(peers)}.`),
        ],
      })
    }
    const expected = (end - arrival.at) / intervalMs
    if (Math.abs(rounds.length - expected) <= 1 + tolerance * expected) continue
    const count = format.count(rounds.length, 'round')
    yield fail({
      reason: 'wrong-round-rate',
      message: `${node} was configured with a ${intervalMs} ms interval, so its timer should have run about ${format.count(Math.round(expected), 'round')} of "${sync}" in the next ${format.duration(end - arrival.at)}. It ran ${rounds.length}.`,
      expected: Math.round(expected),
      actual: rounds.length,
      steps: [step.requested(operation), step.note(end, `${node} had run ${count}.`, { node })],
    })
  }
  if (changes.length > 0) yield findEmptyRounds(run)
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
  return fail({
    reason: 'empty-rounds',
    message: `Clients wrote ${format.count(run.replicas.stored.size, 'value')}, but no node's "${sync}" ever changed. A round must carry values, or a summary of them such as a digest.`,
    steps: [step.sent(last)],
  })
}
