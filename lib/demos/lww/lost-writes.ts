import type { Run } from '../../grading/checks/run.ts'
import {
  dominates,
  isVersionVector,
  type VersionVector,
} from '../../grading/checks/versions/version-vector.ts'
import type { ConflictMode } from '../../grading/checks/versions/versions.ts'
import { nodeIds } from '../../grading/scenarios/topologies.ts'
import { buildVersionsPlan, VersionedWorkload } from '../../grading/scenarios/versions.ts'
import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { formatWriteName, raceKey, replicaForClient } from './config.ts'

// How often writes are lost where nothing is cut: replicas gossip all the time, and clients read before they write.

const writesFrom = 500
const writesTo = 2500
/** By then replicas that exchange every 200 ms have long agreed. */
const readsAt = 5000

export type LostWriteParams = { clients: number; skewMs: number }

/**
 * Over all runs of a cell. `standardError` is that of the share that the last writer's rule loses, from 0 to 1, by how
 * much the runs differ; null for a single run.
 */
export type LostWriteStats = LostWriteParams & {
  acknowledged: number
  lost: { [mode in ConflictMode]: number }
  standardError: number | null
}

const clientCounts = [1, 2, 4, 8]
const skews = [0, 100, 1000]

export const lostWriteGrid: LostWriteParams[] = clientCounts.flatMap((clients) =>
  skews.map((skewMs) => ({ clients, skewMs })),
)

/**
 * Clients write one key at replicas that gossip, four times each within two seconds, after reading at the same replica;
 * the context of a write is copied from what was read. Clocks are ahead by up to `skewMs`.
 */
export function buildLostWritePlan(
  { clients, skewMs }: LostWriteParams,
  replicas: number,
  writes: number,
  seed: number,
  mode: ConflictMode,
): Plan {
  const random = createRng(seed, `losses ${clients} ${skewMs}`)
  const nodes = nodeIds(replicas)
  const story = new VersionedWorkload(nodes)
  story.setMode(mode)
  const skew = Object.fromEntries(nodes.map((node) => [node, Math.round(random() * skewMs)]))
  const spanMs = (writesTo - writesFrom) / writes
  const asked = Array.from({ length: clients }, (_, client) =>
    Array.from({ length: writes }, (_, write) => {
      const at = Math.round(writesFrom + (write + 0.8 * random()) * spanMs)
      return {
        at,
        client: `c${client + 1}`,
        node: replicaForClient(client, replicas),
        value: formatWriteName(client, write),
      }
    }),
  ).flat()
  for (const { at, client, node, value } of asked.sort((one, other) => one.at - other.at)) {
    story.operations.push({ at, client, node, body: { type: 'vv_read', key: raceKey } })
    const body = { type: 'vv_write', key: raceKey, value, context: {} }
    story.operations.push({ at, client, node, body, copies: { context: 'context' } })
  }
  for (const node of nodes) story.read(readsAt, node, raceKey)
  // Only the end is looked at, by clients; asking after every step would double the time.
  const { observe: _, ...plan } = buildVersionsPlan(story, { skew, until: readsAt + 200 })
  return { scenario: `losses-${mode}`, seed, ...plan }
}

/** Of the writes that were acknowledged, those that no replica shows and nobody who wrote had read. */
export function countLostWrites(run: Run): { acknowledged: number; lost: number } {
  const taken = run.index.operations.flatMap(({ request, reply }) =>
    request.type === 'vv_write' && isVersionVector(reply?.body.vc)
      ? [{ value: request.value, vc: reply.body.vc, context: request.context as VersionVector }]
      : [],
  )
  const shown = shownAtEnd(run)
  const lost = taken.filter(
    ({ value, vc }) =>
      !shown.has(value) && !taken.some((other) => other.vc !== vc && dominates(other.context, vc)),
  )
  return { acknowledged: taken.length, lost: lost.length }
}

/** How many values the replicas show at the end: more than one are left for somebody to settle. */
export function countFinalValues(run: Run): number {
  return shownAtEnd(run).size
}

/** Of a mean, by how much the values differ; null for fewer than two. */
export function standardError(values: readonly number[]): number | null {
  const { length } = values
  if (length < 2) return null
  const mean = values.reduce((sum, value) => sum + value, 0) / length
  const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0)
  return Math.sqrt(squares / (length - 1) / length)
}

function shownAtEnd({ index, trace }: Run): Set<unknown> {
  const shown = new Set<unknown>()
  for (const { request, invokedAt, reply } of index.operations) {
    if (request.type !== 'vv_read' || invokedAt < readsAt || !Array.isArray(reply?.body.values)) continue
    for (const version of reply.body.values) shown.add((version as { value: unknown }).value)
  }
  if (shown.size === 0) throw new Error(`No replica answered at the end of ${trace.plan.scenario}.`)
  return shown
}
