import type { Run } from '../../grading/checks/run.ts'
import type { ConflictMode } from '../../grading/checks/versions/versions.ts'
import { definePlans } from '../../grading/scenarios/define-plans.ts'
import { nodeIds } from '../../grading/scenarios/topologies.ts'
import { VersionedWorkload, versionsContract } from '../../grading/scenarios/versions.ts'
import { dominates, isVersionVector, type VersionVector } from '../../simulator/protocol/version-vector.ts'
import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { planWrites, raceKey } from './config.ts'

// Measures how often writes are lost on a healthy network.

const plan = definePlans({ contract: versionsContract })

const timeline = { writesFrom: 500, writesTo: 2500 }
/** Replicas that gossip every 200 ms converge well before this time. */
const finalReadAt = 5000

export type LostWriteParams = { clients: number; skewMs: number }

/** Totals over all runs with the same parameters. */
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

/**
 * Each client performs `writes` read-then-write cycles on one key within two seconds, passing the read's context to
 * the write. Clocks run up to `skewMs` ahead.
 */
export function buildLostWritePlan(
  { clients, skewMs }: LostWriteParams,
  replicas: number,
  writes: number,
  seed: number,
  mode: ConflictMode,
): Plan {
  // Every skew gets the same writes, so that results differ only because of the clocks.
  const rng = createRng(seed, `losses ${clients}`)
  const nodes = nodeIds(replicas)
  const workload = new VersionedWorkload(nodes)
  workload.setMode(mode)
  const skew = Object.fromEntries(nodes.map((node) => [node, Math.round(rng() * skewMs)]))
  const planned = planWrites({ clients, writes, replicas }, timeline, (slot) => slot + 0.8 * rng())
  for (const { at, client, node, name: value } of planned) {
    workload.operations.push({ at, client, node, body: { type: 'vv_read', key: raceKey } })
    const body = { type: 'vv_write', key: raceKey, value, context: {} }
    workload.operations.push({ at, client, node, body, copies: { context: 'context' } })
  }
  for (const node of nodes) workload.read(finalReadAt, node, raceKey)
  // Only the final reads matter, and observing every step would double the run time.
  const draft = plan({ nodes, requests: workload.operations, skew, until: finalReadAt + 200 })
  return { scenario: `losses-${mode}`, seed, ...draft }
}

/** An acknowledged write is lost if no replica holds it at the end and no later write had seen it. */
export function countLostWrites(run: Run): { acknowledged: number; lost: number } {
  const acked = run.index.operations.flatMap(({ request, reply }) =>
    request.type === 'vv_write' && isVersionVector(reply?.body.vc)
      ? [{ value: request.value, vc: reply.body.vc, context: request.context as VersionVector }]
      : [],
  )
  const finalValues = getFinalValues(run)
  const lost = acked.filter(
    ({ value, vc }) =>
      !finalValues.has(value) && !acked.some((other) => other.vc !== vc && dominates(other.context, vc)),
  )
  return { acknowledged: acked.length, lost: lost.length }
}

/** More than one final value means there are siblings for a client to resolve. */
export function countFinalValues(run: Run): number {
  return getFinalValues(run).size
}

/** The standard error of the mean, or null for fewer than two values. */
export function standardError(values: readonly number[]): number | null {
  const { length } = values
  if (length < 2) return null
  const mean = values.reduce((sum, value) => sum + value, 0) / length
  const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0)
  return Math.sqrt(squares / (length - 1) / length)
}

function getFinalValues({ index, trace }: Run): Set<unknown> {
  const finalValues = new Set<unknown>()
  for (const { request, invokedAt, reply } of index.operations) {
    if (request.type !== 'vv_read' || invokedAt < finalReadAt || !Array.isArray(reply?.body.values)) continue
    for (const version of reply.body.values) finalValues.add((version as { value: unknown }).value)
  }
  if (finalValues.size === 0)
    throw new Error(`No replica replied to the final read of ${trace.plan.scenario}.`)
  return finalValues
}
