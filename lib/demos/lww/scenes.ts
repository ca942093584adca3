import { uniqBy } from 'es-toolkit/array'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import type { LwwDemo } from './demo.ts'
import {
  type CartsByReplica,
  getCartsAt,
  type RaceOutcome,
  type RaceWrite,
  type ReplicaChange,
} from './outcome.ts'
import { raceTimeline } from './race.ts'

type PerMode<T> = { [mode in ConflictMode]: T }

/** An event in the race, with the replica state before and after it in both conflict modes. */
export type RaceScene = {
  at: number
  before: PerMode<CartsByReplica>
  after: PerMode<CartsByReplica>
} & RaceEvent

type RaceEvent =
  | { kind: 'begin' | 'partition' | 'heal' | 'read' | 'end' }
  | { kind: 'write'; write: PerMode<RaceWrite> }
  /** Gossip changes a replica's state. */
  | { kind: 'gossip'; node: string }
  /** A client resolves the siblings. Happens only with version vectors. */
  | { kind: 'resolve'; write: RaceWrite }

/** Merges the outcomes of both modes into one timeline. */
export function buildRaceScenes({ outcomes }: LwwDemo): RaceScene[] {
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
      : [{ kind: 'resolve' as const, at: vv.resolution.receivedAt, write: vv.resolution }]),
    { kind: 'end', at: raceTimeline.endsAt },
  ]
  let before = getStateAt(outcomes, -1)
  return events
    .sort((a, b) => a.at - b.at)
    .map((event) => {
      const scene: RaceScene = { ...event, before, after: getStateAt(outcomes, event.at) }
      before = scene.after
      return scene
    })
}

/** Finds the state changes, in either mode, that no client write caused. */
function findGossipEvents({
  lww,
  vv,
}: PerMode<RaceOutcome>): (Extract<RaceEvent, { kind: 'gossip' }> & { at: number })[] {
  const keyOf = ({ node, at }: Pick<ReplicaChange, 'node' | 'at'>) => `${node} ${at}`
  const writeKeys = new Set(
    [...lww.writes, ...vv.writes, ...(vv.resolution ? [vv.resolution] : [])].map(({ node, receivedAt: at }) =>
      keyOf({ node, at }),
    ),
  )
  const changes = [...lww.replicaChanges, ...vv.replicaChanges].filter(
    (change) => !writeKeys.has(keyOf(change)),
  )
  return uniqBy(changes, keyOf).map(({ node, at }) => ({ kind: 'gossip', at, node }))
}

function getStateAt({ lww, vv }: PerMode<RaceOutcome>, at: number): PerMode<CartsByReplica> {
  const snapshot = ({ settledCarts, replicaChanges }: RaceOutcome) =>
    getCartsAt(Object.keys(settledCarts), replicaChanges, at)
  return { lww: snapshot(lww), vv: snapshot(vv) }
}

/** The lost items whose last copy this scene discards. */
export function findDroppedItems(
  { outcomes }: LwwDemo,
  { at, before, after }: RaceScene,
  mode: ConflictMode,
): string[] {
  const { lost, replicaChanges } = outcomes[mode]
  const held = Object.values(before[mode]).flat(2)
  // A copy that's in flight may still reach another replica.
  const later = replicaChanges.filter((change) => change.at > at).map(({ carts }) => carts)
  const remaining = [...Object.values(after[mode]), ...later].flat(2)
  return lost.filter((item) => held.includes(item) && !remaining.includes(item))
}
