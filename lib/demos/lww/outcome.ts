import type { Run } from '../../grading/checks/run.ts'
import { isVersionVector, type VersionVector } from '../../simulator/protocol/version-vector.ts'
import { createClockReader, epochMs } from '../../simulator/trace/clock.ts'
import type { PlannedWrite } from './config.ts'
import { type PlannedRace, raceTimeline } from './race.ts'

/** A write's status after the replicas converge. */
export type WriteOutcome =
  | { kind: 'refused' }
  /** Every replica holds it. */
  | { kind: 'kept'; siblings: string[] }
  /** Superseded by the write `supersededBy`, whose client had read it. */
  | { kind: 'built-on'; supersededBy: string }
  /** Acknowledged, then silently discarded. Its replica replaced it with the write `replacedBy` at time `at`. */
  | { kind: 'lost'; at: number | undefined; replacedBy: string | undefined }

export type RaceWrite = PlannedWrite & {
  /** When the replica received the write, in simulated milliseconds. */
  receivedAt: number
  /** The replica's local time on receipt, including skew. */
  localTime: number
  /** The version vector in the reply, if the store uses vectors. */
  vc: VersionVector | undefined
  outcome: WriteOutcome
}

/** The values that a replica holds after a change. */
export type ReplicaChange = { at: number; node: string; values: string[] }

export type RaceOutcome = {
  writes: RaceWrite[]
  /** Every change of replica state, in time order. */
  replicaChanges: ReplicaChange[]
  /** Each replica's values at `raceTimeline.settledAt`. */
  settledValues: { [node: string]: string[] }
  /** When the replicas converged, if they did. */
  convergedAt: number | undefined
  /** The write that resolved the conflict, and when the replicas converged on it. */
  resolution: { write: RaceWrite; convergedAt: number | undefined } | undefined
}

export function analyzeRace({ writes, resolution }: PlannedRace, run: Run): RaceOutcome {
  const changes = findReplicaChanges(run)
  const nodes = run.trace.plan.nodes
  const raceChanges = changes.filter(({ at }) => at < raceTimeline.settledAt)
  const settledValues = getLatestValues(nodes, raceChanges)
  const results = writes.map((write) => analyzeWrite(write, run, writes, settledValues, raceChanges))
  const resolvingWrite = resolution === undefined ? undefined : analyzeWrite(resolution, run, [], {}, [])
  return {
    writes: results,
    replicaChanges: changes,
    settledValues,
    convergedAt: hasConverged(settledValues) ? raceChanges.at(-1)?.at : undefined,
    resolution:
      resolvingWrite === undefined
        ? undefined
        : {
            write: resolvingWrite,
            convergedAt: hasConverged(getLatestValues(nodes, changes)) ? changes.at(-1)?.at : undefined,
          },
  }
}

function analyzeWrite(
  write: PlannedWrite,
  run: Run,
  writes: PlannedWrite[],
  settledValues: RaceOutcome['settledValues'],
  changes: ReplicaChange[],
): RaceWrite {
  const operation = run.index.operations.find(
    ({ client, request }) => client === write.client && request.value === write.name,
  )
  const arrival = operation?.sent.deliveries[0]
  const receivedAt = arrival?.at ?? write.at
  const localTime =
    arrival === undefined ? receivedAt : createClockReader(run.trace)(write.node, arrival) - epochMs
  const isAcked = operation?.reply !== undefined && operation.reply.body.type !== 'error'
  return {
    ...write,
    receivedAt,
    localTime,
    vc: isVersionVector(operation?.reply?.body.vc) ? operation.reply.body.vc : undefined,
    outcome: isAcked ? classifyWrite(write, writes, settledValues, changes) : { kind: 'refused' },
  }
}

function classifyWrite(
  { name, node, at }: PlannedWrite,
  writes: PlannedWrite[],
  settledValues: RaceOutcome['settledValues'],
  changes: ReplicaChange[],
): WriteOutcome {
  const replicaValues = Object.values(settledValues)
  if (replicaValues.every((names) => names.includes(name))) {
    const siblings = new Set(replicaValues.flat())
    siblings.delete(name)
    return { kind: 'kept', siblings: [...siblings].sort() }
  }
  const next = writes.find((other) => other.node === node && other.at > at)
  if (next !== undefined) return { kind: 'built-on', supersededBy: next.name }
  const nodeChanges = changes.filter((change) => change.node === node)
  const removal = nodeChanges.findLast(
    (change, index) => !change.values.includes(name) && nodeChanges[index - 1]?.values.includes(name),
  )
  return { kind: 'lost', at: removal?.at, replacedBy: removal?.values[0] }
}

function findReplicaChanges({ trace }: Run): ReplicaChange[] {
  const valuesByNode = new Map<string, string[]>()
  const changes: ReplicaChange[] = []
  for (const event of trace.events) {
    if (event.kind !== 'learn' && event.kind !== 'forget') continue
    const name = String(event.record?.value)
    const names = valuesByNode.get(event.node) ?? []
    const updated = event.kind === 'learn' ? [...names, name].sort() : names.filter((other) => other !== name)
    valuesByNode.set(event.node, updated)
    const last = changes.at(-1)
    // A simultaneous learn and forget count as one change.
    if (last !== undefined && last.node === event.node && last.at === event.at) last.values = updated
    else changes.push({ at: event.at, node: event.node, values: updated })
  }
  return changes
}

export function getLatestValues(
  nodes: readonly string[],
  changes: ReplicaChange[],
): { [node: string]: string[] } {
  return Object.fromEntries(
    nodes.map((node) => [node, changes.findLast((change) => change.node === node)?.values ?? []]),
  )
}

function hasConverged(settledValues: { [node: string]: string[] }): boolean {
  return new Set(Object.values(settledValues).map((names) => names.join(' '))).size === 1
}
