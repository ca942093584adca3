import type { Body } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { PlanSetup } from './define-plans.ts'
import { isolateAll } from './partitions.ts'
import { pickRandom, randInt } from './sampling.ts'
import { nodeIds } from './topologies.ts'

// Isolated replicas receive updates only from clients, so the plan controls the order. Replicas that receive the
// same updates must reach the same state, regardless of order, batching and duplication.

export type HistoryRequest = {
  body: Body
  /** Fields to copy from the previous reply. */
  copies?: { [field: string]: string }
  /** Sends the request to another replica (zero-based), for example to fetch its state for a merge. */
  replicaIndex?: number
  at?: number
}

const requestIntervalMs = 10

/** One replica and one client per history. Each client sends its requests in order. */
export function isolatedSetup(histories: HistoryRequest[][], until = 1000): PlanSetup {
  const nodes = nodeIds(histories.length)
  const requests = histories.flatMap((history, replica) =>
    history.map(({ replicaIndex = replica, ...request }, index) => ({
      at: requestIntervalMs * (index + 1),
      client: `c${replica + 1}`,
      node: nodes[replicaIndex] as string,
      ...request,
    })),
  )
  const faults = [isolateAll(nodes, 0, until)]
  return { nodes, requests, faults, latency: { kind: 'constant', ms: 10 }, readAt: 'never', until }
}

export function permutations<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]]
  return items.flatMap((first, index) =>
    permutations([...items.slice(0, index), ...items.slice(index + 1)]).map((rest) => [first, ...rest]),
  )
}

/** Inserts `repeats` duplicates of random items at random positions. */
export function withDuplicates<T>(rng: Rng, items: readonly T[], repeats: number): T[] {
  const list = [...items]
  for (let count = 0; count < repeats; count++)
    list.splice(randInt(rng, 0, list.length), 0, pickRandom(rng, items))
  return list
}
