import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import { definePlans } from '../../rules/scenarios/define-plans.ts'
import { isolateAll } from '../../rules/scenarios/partitions.ts'
import { nodeIds } from '../../rules/scenarios/topologies.ts'
import { VersionedWorkload, versionsContract } from '../../rules/scenarios/versions.ts'
import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { planCartUpdate } from './cart.ts'
import { fastClockNode, type PlannedWrite, planWrites, type RaceConfig, raceKey } from './config.ts'

const plan = definePlans({ contract: versionsContract })

/** Times are in simulated milliseconds. */
export const raceTimeline = {
  partitionAt: 500,
  writesFrom: 600,
  writesTo: 2600,
  healAt: 3000,
  /** Just past the deadline for convergence. */
  settledAt: 8100,
  resolveAt: 8200,
  endsAt: 13_300,
}

/** In `vv` mode, `resolution` writes back the union of the siblings, and adds no item. */
export type PlannedRace = { plan: Plan; writes: PlannedWrite[]; resolution: PlannedWrite | undefined }

/**
 * Partitions every replica from the others while each client reads and writes at its own replica, then heals the
 * partition. Both modes get the same requests, timing and seed. The partition decides which items are lost, so the nodes
 * can stay in lockstep.
 */
export function planRace(config: RaceConfig, mode: ConflictMode): PlannedRace {
  const { replicas, seed, skewMs } = config
  const nodes = nodeIds(replicas)
  const workload = new VersionedWorkload(nodes)
  workload.setMode(mode)
  const rng = createRng(seed, 'lww race')
  // Stay clear of the slot's edges so that a client's consecutive requests never overlap.
  const writes = planWrites(config, raceTimeline, (slot) => slot + 0.2 + 0.7 * rng())
  workload.operations.push(...writes.flatMap((write) => planCartUpdate(write, [write.name])))
  for (const node of nodes) workload.read(raceTimeline.settledAt, node, raceKey)
  const resolution = mode === 'vv' ? planResolution(writes) : undefined
  if (resolution !== undefined) {
    workload.operations.push(...planCartUpdate(resolution, []))
    workload.readAll(raceTimeline.endsAt)
  }
  const draft = plan({
    ...workload.setup,
    skew: { [fastClockNode(config)]: skewMs },
    faults: [isolateAll(nodes, raceTimeline.partitionAt, raceTimeline.healAt)],
    until: raceTimeline.endsAt + 100,
  })
  return { plan: { scenario: `race-${mode}`, seed, ...draft }, writes, resolution }
}

/** There are siblings only if several replicas took writes. */
function planResolution([first, ...others]: PlannedWrite[]): PlannedWrite | undefined {
  if (first === undefined || others.every(({ node }) => node === first.node)) return undefined
  return { ...first, name: 'union', at: raceTimeline.resolveAt }
}
