import type { ConflictMode } from '../../grading/checks/versions/versions.ts'
import { nodeIds } from '../../grading/scenarios/topologies.ts'
import { buildVersionsPlan, VersionedWorkload } from '../../grading/scenarios/versions.ts'
import { createRng } from '../../simulator/random.ts'
import type { PartitionLinks } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { fastClockNode, formatWriteName, type RaceConfig, raceKey, replicaForClient } from './config.ts'

/** When things happen, in simulated milliseconds. */
export const raceTimeline = {
  partitionAt: 500,
  writesFrom: 600,
  writesTo: 2600,
  healAt: 3000,
  /** Longer than replicas have to agree. */
  settledAt: 8100,
  resolveAt: 8200,
  endsAt: 13_300,
}

/** A client reads so long before it writes: longer than an answer takes. */
const readsBeforeMs = 20

/** A write of the race, as it is planned: the same in either mode. */
export type PlannedWrite = { name: string; client: string; node: string; at: number }

/** The race's requests and, in `vv` mode, a last one that settles it: the write of a client that has read all there is. */
export type PlannedRace = { plan: Plan; writes: PlannedWrite[]; resolution: PlannedWrite | undefined }

/**
 * All replicas are cut off from each other while the clients write, each at its own replica and each after reading
 * there; then the cut heals. Both modes get the same requests at the same times, by the same seed.
 */
export function planRace(setting: RaceConfig, mode: ConflictMode): PlannedRace {
  const { replicas, seed, skewMs } = setting
  const nodes = nodeIds(replicas)
  const story = new VersionedWorkload(nodes)
  story.setMode(mode)
  const writes = writesOf(setting)
  for (const { name, client, node, at } of writes) {
    story.operations.push({ at: at - readsBeforeMs, client, node, body: { type: 'vv_read', key: raceKey } })
    story.write({ at, client, node, key: raceKey, value: name, context: story.contextAt(node, raceKey) })
  }
  story.assumeSynced()
  story.readAll(raceTimeline.settledAt)
  const resolution = mode === 'vv' ? resolutionOf(writes) : undefined
  if (resolution !== undefined) {
    const { name, client, node, at } = resolution
    story.write({ at, client, node, key: raceKey, value: name, context: story.contextAt(node, raceKey) })
    story.readAll(raceTimeline.endsAt)
  }
  const draft = buildVersionsPlan(story, {
    skew: { [fastClockNode(setting)]: skewMs },
    faults: [
      {
        kind: 'partition',
        name: 'cut',
        from: raceTimeline.partitionAt,
        to: raceTimeline.healAt,
        links: everybodyAlone(nodes),
      },
    ],
    until: raceTimeline.endsAt + 100,
  })
  return { plan: { scenario: `race-${mode}`, seed, ...draft }, writes, resolution }
}

/** Each client's writes one after the other, all clients' mixed. */
function writesOf({ clients, writes, replicas, seed }: RaceConfig): PlannedWrite[] {
  const random = createRng(seed, 'lww race')
  const { writesFrom, writesTo } = raceTimeline
  const spanMs = (writesTo - writesFrom) / writes
  const all = Array.from({ length: clients }, (_, client) =>
    Array.from({ length: writes }, (_, write): PlannedWrite => {
      // Never at the very edge, so that two writes of a client, and the answers between them, keep apart.
      const at = Math.round(writesFrom + (write + 0.2 + 0.7 * random()) * spanMs)
      return {
        name: formatWriteName(client, write),
        client: `c${client + 1}`,
        node: replicaForClient(client, replicas),
        at,
      }
    }),
  ).flat()
  return all.sort((one, other) => one.at - other.at)
}

/** Every write builds on what its replica held, so what is left at each replica is the last that it took. */
function resolutionOf(writes: PlannedWrite[]): PlannedWrite | undefined {
  const last = new Map(writes.map((write) => [write.node, write.name]))
  const [first] = writes
  if (first === undefined || last.size < 2) return undefined
  const name = [...last.values()].sort().join('+')
  return { ...first, name, at: raceTimeline.resolveAt }
}

function everybodyAlone(nodes: readonly string[]): PartitionLinks {
  return nodes.map((node) => ({ from: [node], to: nodes.filter((other) => other !== node) }))
}
