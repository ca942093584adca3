import type { Run } from '../../grading/checks/run.ts'
import { isVersionVector, type VersionVector } from '../../grading/checks/versions/version-vector.ts'
import { createClockReader, epochMs } from '../../simulator/trace/clock.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import { raceKey } from './config.ts'
import { type PlannedRace, type PlannedWrite, raceTimeline } from './race.ts'

/** What became of a write by the time the replicas agreed again. */
export type WriteOutcome =
  | { kind: 'refused' }
  /** Every replica shows it, alone or beside others. */
  | { kind: 'kept'; beside: string[] }
  /** Whoever wrote `by` had read it. */
  | { kind: 'built-on'; by: string }
  /** Acknowledged, and gone, and nobody knew. `at` is when its own replica dropped it, for `to`. */
  | { kind: 'lost'; at: number | undefined; to: string | undefined }

export type RaceWrite = PlannedWrite & {
  /** Simulated milliseconds at which the replica took it. */
  takenAt: number
  /** What the replica's clock said then: simulated milliseconds, the skew included. */
  clock: number
  /** The vector that it was answered; undefined where the store knows of none. */
  vc: VersionVector | undefined
  fate: WriteOutcome
}

/** At a moment, what a replica came to hold: the names of the values. */
export type ReplicaChange = { at: number; node: string; names: string[] }

export type RaceOutcome = {
  writes: RaceWrite[]
  /** Each change of what a replica holds, in order. */
  holdings: ReplicaChange[]
  /** What each replica held when all had been quiet for long. */
  settled: { [node: string]: string[] }
  /** When the replicas came to hold what they then kept; undefined when they never agreed. */
  agreedAt: number | undefined
  /** The write that settled the conflict, and when all replicas held it alone. */
  resolution: { write: RaceWrite; agreedAt: number | undefined } | undefined
}

/** What a run of the race came to. */
export function analyzeRace({ writes, resolution }: PlannedRace, run: Run): RaceOutcome {
  const holdings = holdingsOf(run)
  const nodes = run.trace.plan.nodes
  const before = holdings.filter(({ at }) => at < raceTimeline.settledAt)
  const settled = lastHoldings(nodes, before)
  const told = writes.map((write) => tellWrite(write, run, writes, settled, before))
  const last = resolution === undefined ? undefined : tellWrite(resolution, run, [], {}, [])
  return {
    writes: told,
    holdings,
    settled,
    agreedAt: agree(settled) ? before.at(-1)?.at : undefined,
    resolution:
      last === undefined
        ? undefined
        : { write: last, agreedAt: agree(lastHoldings(nodes, holdings)) ? holdings.at(-1)?.at : undefined },
  }
}

function tellWrite(
  write: PlannedWrite,
  run: Run,
  all: PlannedWrite[],
  settled: RaceOutcome['settled'],
  holdings: ReplicaChange[],
): RaceWrite {
  const operation = operationOf(write, run)
  const arrival = operation?.sent.deliveries[0]
  const takenAt = arrival?.at ?? write.at
  const clock = arrival === undefined ? takenAt : createClockReader(run.trace)(write.node, arrival) - epochMs
  const isTaken = operation?.reply !== undefined && operation.reply.body.type !== 'error'
  return {
    ...write,
    takenAt,
    clock,
    vc: isVersionVector(operation?.reply?.body.vc) ? operation.reply.body.vc : undefined,
    fate: isTaken ? fateOf(write, all, settled, holdings) : { kind: 'refused' },
  }
}

function operationOf({ client, name }: PlannedWrite, { index }: Run): Operation | undefined {
  return index.operations.find(({ client: who, request }) => who === client && request.value === name)
}

function fateOf(
  { name, node, at }: PlannedWrite,
  all: PlannedWrite[],
  settled: RaceOutcome['settled'],
  holdings: ReplicaChange[],
): WriteOutcome {
  const shown = Object.values(settled)
  if (shown.every((names) => names.includes(name))) {
    const others = new Set(shown.flat())
    others.delete(name)
    return { kind: 'kept', beside: [...others].sort() }
  }
  const next = all.find((other) => other.node === node && other.at > at)
  if (next !== undefined) return { kind: 'built-on', by: next.name }
  const its = holdings.filter((holding) => holding.node === node)
  const gone = its.findLast(
    (holding, index) => !holding.names.includes(name) && its[index - 1]?.names.includes(name),
  )
  return { kind: 'lost', at: gone?.at, to: gone?.names[0] }
}

function holdingsOf({ trace }: Run): ReplicaChange[] {
  const held = new Map<string, string[]>()
  const holdings: ReplicaChange[] = []
  for (const event of trace.events) {
    if (event.kind !== 'learn' && event.kind !== 'forget') continue
    const name = String(JSON.parse(String(event.value).slice(`${raceKey} = `.length)))
    const names = held.get(event.node) ?? []
    const now = event.kind === 'learn' ? [...names, name].sort() : names.filter((other) => other !== name)
    held.set(event.node, now)
    const last = holdings.at(-1)
    // One step may show a value and hide another: that is one change.
    if (last !== undefined && last.node === event.node && last.at === event.at) last.names = now
    else holdings.push({ at: event.at, node: event.node, names: now })
  }
  return holdings
}

function lastHoldings(nodes: readonly string[], holdings: ReplicaChange[]): { [node: string]: string[] } {
  return Object.fromEntries(
    nodes.map((node) => [node, holdings.findLast((holding) => holding.node === node)?.names ?? []]),
  )
}

function agree(settled: { [node: string]: string[] }): boolean {
  return new Set(Object.values(settled).map((names) => names.join(' '))).size === 1
}
