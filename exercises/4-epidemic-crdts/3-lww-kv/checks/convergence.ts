import {
  customEncodingNote,
  explainMissingWrite,
  explainStall,
  type Finding,
  fail,
  findMessagesContaining,
  findPartitions,
  findSearchToken,
  formatTime,
  formatValue,
  getStoreHistory,
  holds,
  lastHealTime,
  Run,
  type Step,
  step,
  usesCustomEncoding,
} from '#checks'
import { type ValueReplicas, valueKey } from '#trace'
import { extraLossMs } from '../bounds.ts'
import { formatEntry } from './entry-order.ts'
import {
  describeEntryDeviation,
  describeUpdate,
  findNextInputId,
  findWinners,
  getUpdates,
  storedUpdateAt,
  type Update,
} from './updates.ts'

/** Within `withinMs` of the last update or heal, every node must store the winning entry of each key, and keep it. */
export function checkConvergence(run: Run, withinMs: number): Finding {
  const { plan, events } = run.trace
  const updates = getUpdates(run)
  const updatedAt = Math.max(0, ...updates.map(({ received }) => received.at))
  const healedAt = lastHealTime(findPartitions(run)) ?? 0
  // Shrinking can remove the last updates but keep the message loss that accompanied them.
  const lossEnds = plan.faults.flatMap((fault) => (fault.kind === 'loss' ? [fault.to - extraLossMs] : []))
  const deadline = Math.max(updatedAt, healedAt, ...lossEnds) + withinMs
  if (plan.until < deadline)
    return { kind: 'skipped', skipReason: 'Not checked: the run ends before the convergence deadline.' }
  if (updates.length === 0)
    return { kind: 'skipped', skipReason: 'Not checked: no "write" or "kv_merge" was acknowledged.' }

  const deadlineId = events.find(({ at }) => at > deadline)?.id
  for (const winner of findWinners(run)) {
    for (const node of plan.nodes) {
      const atDeadline = storedUpdateAt(run, node, winner.key, deadlineId)
      const stored = atDeadline === winner ? storedUpdateAt(run, node, winner.key) : atDeadline
      if (stored === winner) continue
      return fail({
        reason: 'not-converged',
        message: `${formatTime(withinMs)} after the last ${healedAt > updatedAt ? 'partition healed' : 'update'}, every node should have the winning entry for ${formatValue(winner.key)}, ${formatEntry(winner.entry)}. ${node} had ${formatEntry(stored?.entry)}.`,
        at: deadline,
        value: winner.entryId,
        expected: winner.entry,
        actual: stored?.entry,
        steps: [
          stored && describeUpdate(stored),
          describeUpdate(winner),
          ...(explainRejection(run, winner, node) ?? explainMissingWrite(run, winner, node, deadline)),
          ...explainWhyUnsent(run, winner, node, deadline),
        ],
      })
    }
  }
  return holds
}

/** If `node` received the winning entry but never stored it, shows the first delivery. */
function explainRejection(run: Run, winner: Update, node: string): Step[] | undefined {
  const token = findSearchToken(winner.value)
  if (token === undefined || getStoreHistory(run).everStored(node, winner)) return undefined
  const message = findMessagesContaining(run, token, node).find(({ deliveries }) => deliveries.length > 0)
  const [delivery] = message?.deliveries ?? []
  if (delivery === undefined || message?.drops.length !== 0) return undefined
  const before = storedUpdateAt(run, node, winner.key, delivery.id)?.entry
  const after = storedUpdateAt(run, node, winner.key, findNextInputId(run, node, delivery))?.entry
  return describeEntryDeviation(run, delivery, winner.key, { before, after, expected: winner.entry })
}

/** If the winner was never sent to `node`, looks for a pattern in the messages that were sent instead. */
function explainWhyUnsent(run: Run, winner: Update, node: string, deadline: number): Step[] {
  const token = findSearchToken(winner.value)
  if (token === undefined || node === winner.node || findMessagesContaining(run, token, node).length > 0)
    return []
  const tokenRun = indexBySearchToken(run)
  if (usesCustomEncoding(tokenRun)) return [step.note(deadline, customEncodingNote)]
  // The patterns depend on recognizing every value in a message.
  if (getUpdates(run).some(({ value }) => findSearchToken(value) === undefined)) return []
  const steps = run.trace.plan.nodes
    .filter((from) => from !== node && storedUpdateAt(run, from, winner.key) === winner)
    .map((from) => explainStall({ run: tokenRun, value: token, from, to: node }))
    .find(({ length }) => length > 0)
  return (steps ?? []).map((stall) => ({
    ...stall,
    value: getUpdates(run).find(({ value }) => findSearchToken(value) === stall.value)?.entryId,
  }))
}

/** Reindexes replica state by the string or number that identifies each value, as the broadcast diagnostics expect. */
function indexBySearchToken(run: Run): Run {
  const replicaState = new Map<string, ValueReplicas>()
  for (const replicas of run.index.replicaState.values()) {
    const token = findSearchToken(replicas.record?.value ?? null)
    if (token !== undefined)
      replicaState.set(valueKey(token), { ...replicas, value: token, record: undefined })
  }
  return new Run(run.trace, { ...run.index, replicaState })
}
