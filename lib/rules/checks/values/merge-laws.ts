import { isDeepStrictEqual } from 'node:util'
import { formatValue } from '../../../common/format.ts'
import { type Body, isClient, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds, skip } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { findRemovals } from './set-workload.ts'

/** Tells `checkMergeLaws` how to interpret a task's requests. */
export type MergeLawsSpec = {
  /**
   * Splits an update into IDs of its atomic parts, so that `add 1` and `merge [1, 2]` share one part.
   * Returns an empty array for a no-op, and undefined if the request isn't an update.
   */
  splitUpdate(request: Body, reply: Body): string[] | undefined
  /** A short label, such as "merge [1,2]". */
  formatUpdate(request: Body, reply: Body): string
}

/** An acknowledged update and the replica's state after it. */
type AppliedUpdate = { description: string; ack: TraceEvent; visibleValues: Value[] }

/** A snapshot of a replica, with the updates that led to it. */
type MergeState = { node: string; steps: AppliedUpdate[]; visibleValues: Value[] }

/** Two states that differ even though they result from the same updates. */
export type MergeViolation = { first: MergeState; second: MergeState }

const lawDescriptions = {
  commutative: "the order of updates can't matter",
  idempotent: "repeating an update can't change the state",
  associative: "the grouping of updates can't matter",
}

/** Requires isolated replicas with the same updates to have the same state, regardless of order, grouping or repeats. */
export function checkMergeLaws(run: Run, laws: MergeLawsSpec): Finding {
  const { violation, compared } = findMergeViolation(run, laws)
  if (!compared) return skip('no two isolated replicas acknowledged the same updates')
  if (violation === undefined) return holds
  const { first, second } = violation
  const law = findViolatedLaw(violation)
  const isSameReplica = first.node === second.node
  const firstState = formatValue(first.visibleValues)
  const secondState = formatValue(second.visibleValues)
  const detail = isSameReplica
    ? `${first.node} went from ${firstState} to ${secondState} without receiving anything new.`
    : `After the same updates in isolation, ${first.node} has ${firstState} but ${second.node} has ${secondState}.`
  const value = [...first.visibleValues, ...second.visibleValues].find(
    (other) => first.visibleValues.includes(other) !== second.visibleValues.includes(other),
  )
  const blamedAck = value === undefined ? undefined : findWrongState(run, violation, value).steps.at(-1)?.ack
  // Something else, such as a timer, changed the state if even the order was the same.
  const isSameSequence = isDeepStrictEqual(listUpdates(first), listUpdates(second))
  return fail({
    reason: `not-${law}`,
    message: isSameSequence ? detail : `${detail} Merging must be ${law}: ${lawDescriptions[law]}.`,
    value,
    steps: (isSameReplica ? [second] : [first, second]).flatMap(({ node, steps }) =>
      steps.map(({ ack, description, visibleValues }) => {
        const applied = step.event(
          ack,
          `${node} applied ${description} and then had ${formatValue(visibleValues)}.`,
        )
        return ack === blamedAck ? step.cause(applied) : applied
      }),
    ),
  })
}

/** Only one of the states has `value`. That one is wrong if an update removed the value, and otherwise the other is. */
function findWrongState(run: Run, { first, second }: MergeViolation, value: Value): MergeState {
  const { replicas } = run.plan
  const removals = replicas?.kind === 'removable-set' ? findRemovals(run, replicas.workload).get(value) : []
  const wasRemoved = first.steps.some(({ ack }) =>
    removals?.some(({ sent }) => sent.reply?.deliveries[0] === ack),
  )
  return first.visibleValues.includes(value) === wasRemoved ? first : second
}

/** Finds the violation with the fewest updates. `compared` is false if no two states had the same updates. */
export function findMergeViolation(
  run: Run,
  laws: MergeLawsSpec,
): { violation: MergeViolation | undefined; compared: boolean } {
  const groups = new Map<string, Map<string, MergeState>>()
  // Once replicas communicate, their state no longer depends only on client updates.
  if (run.index.serverMessages.some(({ deliveries }) => deliveries.length > 0))
    return { violation: undefined, compared: false }
  let compared = false
  for (const { parts, state } of collectStates(run, laws)) {
    const group = groups.get(parts)
    const stateKey = state.visibleValues.map(valueKey).sort().join()
    if (group === undefined) groups.set(parts, new Map([[stateKey, state]]))
    else {
      compared = true
      const existing = group.get(stateKey)
      if (existing === undefined || existing.steps.length > state.steps.length) group.set(stateKey, state)
    }
  }
  const violations = [...groups.values()].flatMap((group): MergeViolation[] => {
    const [first, second] = [...group.values()].sort((a, b) => a.steps.length - b.steps.length)
    return first === undefined || second === undefined ? [] : [{ first, second }]
  })
  const [violation] = violations.sort((a, b) => countUpdates(a) - countUpdates(b))
  return { violation, compared }
}

function countUpdates({ first, second }: MergeViolation): number {
  return first.steps.length + second.steps.length
}

const listUpdates = ({ steps }: MergeState) => steps.map(({ description }) => description)

function findViolatedLaw({ first, second }: MergeViolation): keyof typeof lawDescriptions {
  const a = listUpdates(first)
  const b = listUpdates(second)
  if (toSortedKey(a) === toSortedKey(b)) return 'commutative'
  return toSortedKey([...new Set(a)]) === toSortedKey([...new Set(b)]) ? 'idempotent' : 'associative'
}

function toSortedKey(items: string[]): string {
  return JSON.stringify([...items].sort())
}

/** A replica's running state during the scan of the trace. */
type Replica = {
  steps: AppliedUpdate[]
  parts: Set<string>
  pending: Set<Operation>
}

function collectStates(run: Run, laws: MergeLawsSpec): { parts: string; state: MergeState }[] {
  const { trace, index } = run
  const byRequestId = new Map(index.operations.map((operation) => [operation.sent.event.message, operation]))
  const byReplyBody = new Map(index.operations.map((operation) => [operation.reply?.body, operation]))
  const replicas = new Map(
    trace.plan.nodes.map((node): [string, Replica] => [
      node,
      { steps: [], parts: new Set(), pending: new Set() },
    ]),
  )
  const states: { parts: string; state: MergeState }[] = []
  for (const event of trace.events) {
    if (event.kind === 'crash') replicas.delete(event.node)
    else if (event.kind === 'deliver' && !isClient(event.dest)) {
      const operation = byRequestId.get(event.message)
      if (operation !== undefined) replicas.get(event.dest)?.pending.add(operation)
    } else if (event.kind === 'deliver') {
      const operation = byReplyBody.get(index.sent[event.message]?.event.body)
      const state = operation && recordUpdate(run, operation, event, replicas.get(operation.node), laws)
      if (state !== undefined) states.push(state)
    }
  }
  return states
}

/** Records an acknowledged update. Returns a snapshot unless other requests are still pending on the replica. */
function recordUpdate(
  run: Run,
  operation: Operation,
  ack: TraceEvent,
  replica: Replica | undefined,
  laws: MergeLawsSpec,
) {
  const { node, request, reply } = operation
  replica?.pending.delete(operation)
  if (replica === undefined || reply === undefined) return undefined
  const parts = laws.splitUpdate(request, reply.body)
  if (parts === undefined) return undefined
  for (const part of parts) replica.parts.add(part)
  const visibleValues = run.replicas.valuesAt(node, ack)
  replica.steps.push({ description: laws.formatUpdate(request, reply.body), ack, visibleValues })
  if (replica.pending.size > 0) return undefined
  return {
    parts: toSortedKey([...replica.parts]),
    state: { node, steps: [...replica.steps], visibleValues },
  }
}
