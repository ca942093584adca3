import { maxBy } from '../../common/collections.ts'
import { type BroadcastCosts, type BroadcastFigures, broadcastFaults } from './own-broadcasts.ts'
import { type CrdtFigures, crdtLoad, type EscrowFigures } from './own-crdts.ts'
import type { OwnComparison, OwnProgramRow } from './own-programs.ts'

type Measured<Figures> = Figures & { task: string; slug: string }

export function listMeasured<Figures>(rows: OwnProgramRow<Figures>[]): Measured<Figures>[] {
  return rows.flatMap(({ task, slug, result }) => (result === null ? [] : [{ task, slug, ...result }]))
}

/** A program that delivered every value under a condition, and what it cost in those runs. */
type Candidate = { program: Measured<BroadcastFigures>; costs: BroadcastCosts & { medianMs: number } }

export type BroadcastRecommendation = Candidate & {
  condition: 'faultFree' | 'loss'
  /** `delivery` means that no other program delivered every value, and `both` that one is best on messages and latency. */
  goal: 'messages' | 'latency' | 'product' | 'both' | 'delivery'
  /** The tasks whose programs are within `tieRatio` on the goal. */
  ties: string[]
}

/** Results this close could swap places on another seed. */
export const tieRatio = 1.1

type GetCost = (candidate: Candidate) => number
const getMessages: GetCost = ({ costs }) => costs.messagesPerValue
const getLatency: GetCost = ({ costs }) => costs.medianMs
const getProduct: GetCost = (candidate) => getMessages(candidate) * getLatency(candidate)

/** Ranks the programs once for each condition, by the runs under that condition alone. */
export function recommendBroadcasts({ broadcasts }: OwnComparison): BroadcastRecommendation[] {
  return (['faultFree', 'loss'] as const).flatMap((condition) => {
    const candidates = listMeasured(broadcasts).flatMap((program): Candidate[] => {
      const costs = program.costs[condition]
      if (program.delivered[condition] !== 1 || costs === null || costs.medianMs === null) return []
      return [{ program, costs: { ...costs, medianMs: costs.medianMs } }]
    })
    const cheapest = pickBest(candidates, getMessages, getLatency)
    const fastest = pickBest(candidates, getLatency, getMessages)
    const balanced = pickBest(candidates, getProduct, getMessages)
    if (!cheapest || !fastest || !balanced) return []
    const choose = (goal: BroadcastRecommendation['goal'], best: Candidate, ...getCosts: GetCost[]) => ({
      ...best,
      condition,
      goal,
      ties: candidates
        .filter((other) => other !== best && getCosts.every((get) => get(other) <= tieRatio * get(best)))
        .map(({ program }) => program.task),
    })
    if (candidates.length === 1) return [choose('delivery', cheapest)]
    if (cheapest === fastest) return [choose('both', cheapest, getMessages, getLatency)]
    return [
      choose('messages', cheapest, getMessages),
      choose('latency', fastest, getLatency),
      ...(balanced === cheapest || balanced === fastest ? [] : [choose('product', balanced, getProduct)]),
    ]
  })
}

/** Among the candidates that are nearly best on `getCost`, the best on `getOtherCost`. */
function pickBest(candidates: Candidate[], getCost: GetCost, getOtherCost: GetCost) {
  const lowest = Math.min(...candidates.map(getCost))
  return maxBy(
    candidates.filter((candidate) => getCost(candidate) <= tieRatio * lowest),
    (candidate) => -getOtherCost(candidate),
  )
}

/** The tasks whose programs delivered every value under each of the faults. */
export function listFaultTolerantTasks({ broadcasts }: OwnComparison): string[] {
  return listMeasured(broadcasts)
    .filter(({ delivered }) => broadcastFaults.every((fault) => delivered[fault] === 1))
    .map(({ task }) => task)
}

/** The figures from the workload that tests a task's design. Only `re-adds` runs without a partition. */
export type CrdtRecommendation = { task: string } & (
  | { workload: 'conflicts'; bytesPerUpdate: number; kept: number }
  | { workload: 're-adds'; reAdded: number }
  | ({ workload: 'buyers' } & EscrowFigures)
)

const keepsUpdates = ({ partition }: CrdtFigures) => partition?.kept === crdtLoad.updates

/** What a task's design promises beyond convergence. A program may have changed since it passed. */
const promises: Record<string, (figures: CrdtFigures) => boolean> = {
  '4.1': keepsUpdates,
  '4.2': ({ reAdded }) => reAdded === 0,
  '4.4': keepsUpdates,
  '5.3': ({ reAdded }) => reAdded === crdtLoad.reAdds,
  '5.5': keepsUpdates,
}

/** Omits a CRDT whose replicas didn't agree after the partition, or that broke its design's promise. */
export function recommendCrdts({ crdts, escrow }: OwnComparison): CrdtRecommendation[] {
  return [
    ...listMeasured(crdts).flatMap((crdt): CrdtRecommendation[] => {
      const { task, partition, reAdded } = crdt
      if (partition === null || partition.agreeMs === null || promises[task]?.(crdt) === false) return []
      if (typeof reAdded === 'number') return [{ task, workload: 're-adds', reAdded }]
      return [{ task, workload: 'conflicts', bytesPerUpdate: partition.bytesPerUpdate, kept: partition.kept }]
    }),
    ...listMeasured(escrow).flatMap(({ task, sold, rejected }): CrdtRecommendation[] =>
      sold <= crdtLoad.seats ? [{ task, workload: 'buyers', sold, rejected }] : [],
    ),
  ]
}
