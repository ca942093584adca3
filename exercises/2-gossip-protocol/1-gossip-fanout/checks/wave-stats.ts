import { type Finding, fail, formatValue, holds, pluralize, type Run, type Step, step } from '#checks'
import { isClient, isForward, type Json, type Operation } from '#trace'
import { getGossipValue } from './waves.ts'

type WaveStats = { received: number; forwarded: number; duplicates: number }

/** Each `gossip_stats` reply must match the trace at the time the request arrived. */
export function checkStats(run: Run): Finding {
  const snapshots = snapshotStats(run)
  for (const operation of run.index.operations) {
    const { request, node, reply, sent } = operation
    const expected = snapshots.get(sent.event.message)
    if (request.type !== 'gossip_stats' || reply === undefined || expected === undefined) continue
    for (const field of ['received', 'forwarded', 'duplicates'] as const) {
      const actual = reply.body[field]
      if (actual === expected[field]) continue
      return fail({
        reason: 'wrong-stats',
        message: `${node} reported ${field}: ${formatValue(actual)}, expected ${expected[field]}. ${fieldHints[field]}`,
        at: reply.at,
        expected: { [field]: expected[field] },
        actual: { [field]: actual ?? null },
        steps: [
          findCounterReset(run, snapshots, operation, field),
          step.note(
            operation.invokedAt,
            `${node} had sent ${expected.forwarded} "gossip" messages and received ${expected.received}, including ${pluralize(expected.duplicates, 'duplicate')}.`,
            { node },
          ),
          step.replied(operation),
        ],
      })
    }
  }
  return holds
}

/** The true counters when each `gossip_stats` or `configure` request arrived, keyed by its message number. */
function snapshotStats({ trace, index }: Run): Map<number, WaveStats> {
  const statsByNode = new Map(
    trace.plan.nodes.map((node) => [node, { received: 0, forwarded: 0, duplicates: 0 }]),
  )
  const known = new Map(trace.plan.nodes.map((node) => [node, new Set<Json>()]))
  const snapshots = new Map<number, WaveStats>()
  for (const event of trace.events) {
    if (event.kind !== 'send' && event.kind !== 'deliver') continue
    const sent = index.sent[event.message]
    if (sent === undefined) continue
    const { src, dest, body } = sent.event
    if (event.kind === 'send') {
      const stats = statsByNode.get(src)
      if (stats !== undefined && !isClient(dest) && isForward(sent) && getGossipValue(sent) !== undefined)
        stats.forwarded++
      continue
    }
    const stats = statsByNode.get(dest)
    const values = known.get(dest)
    if (stats === undefined || values === undefined) continue
    if (isClient(src)) {
      if (body.type === 'broadcast') values.add(body.message ?? null)
      if (body.type === 'gossip_stats' || body.type === 'configure')
        snapshots.set(event.message, { ...stats })
      continue
    }
    const value = sent.isReply ? undefined : getGossipValue(sent)
    if (value === undefined) continue
    stats.received++
    if (values.has(value)) stats.duplicates++
    values.add(value)
  }
  return snapshots
}

/** Points at the last `configure` if the reported counter covers only the time since then. */
function findCounterReset(
  { index }: Run,
  snapshots: Map<number, WaveStats>,
  { node, reply, sent }: Operation,
  field: keyof WaveStats,
): Step | undefined {
  const last = index.operations.findLast(
    (other) =>
      other.request.type === 'configure' && other.node === node && other.sent.event.id < sent.event.id,
  )
  const [atConfigure, atRequest] = [last?.sent, sent].map(
    (message) => snapshots.get(message?.event.message ?? -1)?.[field] ?? 0,
  )
  if (
    last === undefined ||
    !atConfigure ||
    atRequest === undefined ||
    reply?.body[field] !== atRequest - atConfigure
  )
    return undefined
  return step.event(
    last.sent.event,
    `${node} seems to have reset its counters on "configure", which should change only the fanout.`,
  )
}

const fieldHints: { [field in keyof WaveStats]: string } = {
  received: 'Count every "gossip" from a node, new or not, but no client requests.',
  forwarded: 'Count every "gossip" sent: a wave to two peers counts as two.',
  duplicates: 'Count every "gossip" whose value the node already had, but never a client’s "broadcast".',
}
