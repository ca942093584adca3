import type { ConflictMode } from '../../grading/checks/versions/versions.ts'
import type { LwwDemo } from './demo.ts'
import { getLatestValues, type RaceOutcome, type RaceWrite, type ReplicaChange } from './outcome.ts'
import { raceTimeline } from './race.ts'

type PerMode<T> = { [mode in ConflictMode]: T }

export type ValuesByReplica = { [node: string]: string[] }

/** An event in the race, with the replica state before and after it in both conflict modes. */
export type RaceStep = {
  at: number
  before: PerMode<ValuesByReplica>
  after: PerMode<ValuesByReplica>
} & RaceEvent

type RaceEvent =
  | { kind: 'begin' | 'partition' | 'heal' | 'read' | 'end' }
  | { kind: 'write'; write: PerMode<RaceWrite> }
  /** Gossip changes a replica's state. */
  | { kind: 'gossip'; node: string; newValues: string[] }
  /** A client resolves the siblings. Happens only with version vectors. */
  | { kind: 'resolve'; write: RaceWrite }

/** Merges the outcomes of both modes into one timeline. */
export function buildRaceSteps({ outcomes }: LwwDemo): RaceStep[] {
  const { lww, vv } = outcomes
  const events: (RaceEvent & { at: number })[] = [
    { kind: 'begin', at: 0 },
    { kind: 'partition', at: raceTimeline.partitionAt },
    ...lww.writes.flatMap((write, index) => {
      const vvWrite = vv.writes[index]
      return vvWrite === undefined
        ? []
        : [{ kind: 'write' as const, at: write.receivedAt, write: { lww: write, vv: vvWrite } }]
    }),
    { kind: 'heal', at: raceTimeline.healAt },
    ...findGossipEvents(outcomes),
    { kind: 'read', at: raceTimeline.settledAt },
    ...(vv.resolution === undefined
      ? []
      : [{ kind: 'resolve' as const, at: vv.resolution.write.receivedAt, write: vv.resolution.write }]),
    { kind: 'end', at: raceTimeline.endsAt },
  ]
  let before = getStateAt(outcomes, -1)
  return events
    .sort((a, b) => a.at - b.at)
    .map((event) => {
      const step: RaceStep = { ...event, before, after: getStateAt(outcomes, event.at) }
      before = step.after
      return step
    })
}

/** Finds the state changes, in either mode, that no client write caused. */
function findGossipEvents({
  lww,
  vv,
}: PerMode<RaceOutcome>): (Extract<RaceEvent, { kind: 'gossip' }> & { at: number })[] {
  const keyOf = ({ node, at }: Pick<ReplicaChange, 'node' | 'at'>) => `${node} ${at}`
  const writeKeys = new Set(
    [...lww.writes, ...vv.writes, ...(vv.resolution ? [vv.resolution.write] : [])].map(
      ({ node, receivedAt: at }) => keyOf({ node, at }),
    ),
  )
  const changes = [...lww.replicaChanges, ...vv.replicaChanges].filter(
    (change) => !writeKeys.has(keyOf(change)),
  )
  return [...new Map(changes.map((change) => [keyOf(change), change])).values()].map(({ node, at }) => {
    const added = [lww, vv].flatMap(({ replicaChanges }) => findAddedValues(replicaChanges, node, at))
    return { kind: 'gossip', at, node, newValues: [...new Set(added)].sort() }
  })
}

function findAddedValues(changes: ReplicaChange[], node: string, at: number): string[] {
  const nodeChanges = changes.filter((change) => change.node === node)
  const index = nodeChanges.findIndex((change) => change.at === at)
  const previous = nodeChanges[index - 1]?.values ?? []
  return (nodeChanges[index]?.values ?? []).filter((name) => !previous.includes(name))
}

function getStateAt({ lww, vv }: PerMode<RaceOutcome>, at: number): PerMode<ValuesByReplica> {
  const snapshot = ({ settledValues, replicaChanges }: RaceOutcome): ValuesByReplica =>
    getLatestValues(
      Object.keys(settledValues),
      replicaChanges.filter((change) => change.at <= at),
    )
  return { lww: snapshot(lww), vv: snapshot(vv) }
}
