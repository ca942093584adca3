import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { Fault, ObserverConfig, Plan, PlanDraft, PlannedOperation } from '../../simulator/trace/plan.ts'
import { pickRandom, randInt } from './sampling.ts'
import { nodeIds } from './topologies.ts'

// Replicas that never hear of each other. What each comes to show, clients alone have told it, in an order that the
// plan decides: so two that were told the same, in whatever order, portions and repetitions, must show the same.

/**
 * One request of a replica's history. `copies` takes fields from the answer before, and `of` makes the request to
 * another replica, by its place from 0 on: so what one shows can be handed to the other.
 */
export type HistoryRequest = {
  body: Body
  copies?: { [field: string]: string }
  replicaIndex?: number
  at?: number
}

/** So far apart a client makes its requests, if it need not wait. */
const apartMs = 10

/** A replica for each history, n1 for the first, each with a client of its own that makes its requests in turn. */
export function buildIsolatedPlan(
  histories: HistoryRequest[][],
  shared: { contract: Contract; observe: ObserverConfig },
  more: Partial<Plan> = {},
): PlanDraft {
  const nodes = nodeIds(histories.length)
  const until = more.until ?? 1000
  const operations = histories.flatMap((history, replica) =>
    history.map(({ body, copies, replicaIndex = replica, at }, place): PlannedOperation => {
      const node = nodes[replicaIndex] as string
      const request = { at: at ?? apartMs * (place + 1), client: `c${replica + 1}`, node, body }
      return copies === undefined ? request : { ...request, copies }
    }),
  )
  return {
    nodes,
    latency: { kind: 'constant', ms: 10 },
    faults: [everybodyAlone(nodes, until)],
    operations,
    until,
    ...shared,
    ...more,
  }
}

/** One cut for all of them: each is on a side of its own. */
function everybodyAlone(nodes: string[], to: number): Fault {
  return { kind: 'partition', name: 'everybody alone', from: 0, to, links: [{ from: nodes, to: nodes }] }
}

/** The items in every order: 24 orders of four. */
export function permutations<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]]
  return items.flatMap((first, place) =>
    permutations([...items.slice(0, place), ...items.slice(place + 1)]).map((rest) => [first, ...rest]),
  )
}

/** The same items, some of them once more, somewhere among the others. */
export function withDuplicates<T>(random: Rng, items: readonly T[], repeats: number): T[] {
  const list = [...items]
  for (let count = 0; count < repeats; count++)
    list.splice(randInt(random, 0, list.length), 0, pickRandom(random, items))
  return list
}
