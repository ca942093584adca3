import { sum } from '../../common/collections.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import { definePlans } from '../../rules/scenarios/define-plans.ts'
import { nodeIds } from '../../rules/scenarios/topologies.ts'
import { VersionedWorkload, versionsContract } from '../../rules/scenarios/versions.ts'
import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { toSeededPlan } from '../../simulator/trace/start-times.ts'
import { standardError } from '../../theory/statistics/mean-interval.ts'
import { type CartTally, listFinalReads, planCartUpdate } from './cart.ts'
import { planWrites, raceKey } from './config.ts'

// Measures how often items are lost on a healthy network.

const plan = definePlans({ contract: versionsContract })

/** With three replicas, some writes propagate indirectly. Times are in simulated milliseconds. */
export const lossWorkload = { replicas: 3, writesPerClient: 4, writesFrom: 500, writesTo: 2500 }

/** The interval of our solution to 4.4. */
export const referenceGossipMs = 200
/** Three replicas that each exchange state with a peer converge in two rounds. */
const referenceSettleMs = 5 * referenceGossipMs

export type LostWriteParams = { clients: number; skewMs: number }

/** Numbers of items, over all runs with the same parameters. */
export type LostWriteStats = LostWriteParams & {
  acknowledged: number
  lost: { [mode in ConflictMode]: number }
  /** The standard error of the LWW loss rate (0 to 1). Null for a single run. */
  standardError: number | null
}

const clientCounts = [1, 2, 4, 8]
const skews = [0, 100, 1000]

export const lostWriteGrid: LostWriteParams[] = clientCounts.flatMap((clients) =>
  skews.map((skewMs) => ({ clients, skewMs })),
)

/** Clients add items to one cart, on clocks that run up to `skewMs` ahead. Every replica is read `settleMs` later. */
export function buildLostWritePlan(
  { clients, skewMs }: LostWriteParams,
  seed: number,
  mode: ConflictMode,
  settleMs = referenceSettleMs,
): Plan {
  const { replicas, writesPerClient: writes, writesTo } = lossWorkload
  const finalReadAt = writesTo + settleMs
  // Every skew gets the same writes, so that results differ only because of the clocks.
  const rng = createRng(seed, `losses ${clients}`)
  const nodes = nodeIds(replicas)
  const workload = new VersionedWorkload(nodes)
  workload.setMode(mode)
  const skew = Object.fromEntries(nodes.map((node) => [node, Math.round(rng() * skewMs)]))
  const planned = planWrites({ clients, writes, replicas }, lossWorkload, (slot) => slot + 0.8 * rng())
  workload.operations.push(...planned.flatMap((write) => planCartUpdate(write, [write.name])))
  for (const node of nodes) workload.read(finalReadAt, node, raceKey)
  // Only the final reads matter, and observing every call would double the run time.
  const draft = plan({ nodes, requests: workload.operations, skew, until: finalReadAt + 200 })
  return toSeededPlan(`losses-${mode}`, seed, draft)
}

/** Adds up one tally per run. Both modes must have acknowledged the same items. */
export function summarizeLosses(
  params: LostWriteParams,
  { lww, vv }: { [mode in ConflictMode]: CartTally[] },
): LostWriteStats {
  const lossRates = lww.map(({ lost, acknowledged }) => lost.length / acknowledged.length)
  const countLost = (tallies: CartTally[]) => sum(tallies.map(({ lost }) => lost.length))
  return {
    ...params,
    acknowledged: sum(lww.map(({ acknowledged }) => acknowledged.length)),
    lost: { lww: countLost(lww), vv: countLost(vv) },
    standardError: lossRates.length < 2 ? null : standardError(lossRates),
  }
}

/** How many carts the final read returns. More than one means siblings, which a client must merge. */
export function countFinalCarts(run: Run): number | null {
  const values = listFinalReads(run)[0]?.values
  return Array.isArray(values) ? values.length : null
}
