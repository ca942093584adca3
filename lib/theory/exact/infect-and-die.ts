import { type PrunedResult, withAdaptivePrecision } from './adaptive-precision.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './gossip-params.ts'
import { createConstantReach } from './infect-forever.ts'
import { buildTransitionMatrix, estimateMatrixCost } from './transition-matrix.ts'
import { summarizeReach, UninformedDistribution } from './uninformed-distribution.ts'

/** Probabilities indexed by the number of senders in the next round. */
type SenderRow = Float64Array

/** The rows hold up to alive² ÷ 2 numbers, which is 64 MB at this limit. */
const maxLiveNodes = 4000

/**
 * The exact reach after 0, 1, …, `rounds` synchronous rounds, when a node sends only in the round after it's informed.
 * Returns undefined if that needs too much memory or more than `budget` multiplications.
 *
 * The state is (w, f): w uninformed live nodes and f senders. A round applies the transition matrix f times, and the
 * decrease in w becomes the next f. For each w, we use Horner's rule over f, as in infect-forever.ts.
 */
export function solveInfectAndDie(
  params: GossipParams,
  rounds: number,
  budget: number,
): ReachStats[] | undefined {
  const alive = countLiveNodes(params)
  if (alive === 1 || params.fanout === 0) return createConstantReach(alive, rounds)
  if (alive > maxLiveNodes || estimateMatrixCost(params, alive - 1) > budget) return undefined
  const matrix = buildTransitionMatrix(params, 0, alive - 1)
  return withAdaptivePrecision(alive, (pruneThreshold): PrunedResult<ReachStats[]> | undefined => {
    const distribution = new UninformedDistribution(alive - 1, matrix, pruneThreshold)
    let rows = new Map<number, SenderRow>([[alive - 1, Float64Array.of(0, 1)]])
    // The probability that the epidemic has ended, indexed by w.
    const ended = new Float64Array(alive)
    const byRound = [summarizeRows(rows, ended)]
    while (byRound.length <= rounds) {
      const next = new Map<number, SenderRow>()
      for (const [before, row] of rows) {
        for (let senders = row.length - 1; senders > 0; senders--) {
          const probability = row[senders] as number
          if (probability > pruneThreshold) distribution.add(before, probability)
          else distribution.dropped += probability
          distribution.applySender()
        }
        collectOutcomes(distribution, before, next, ended)
        if (distribution.multiplications > budget) return undefined
      }
      rows = next
      byRound.push(summarizeRows(rows, ended))
    }
    return {
      result: byRound,
      finalReach: byRound.at(-1) as ReachStats,
      prunedProbability: distribution.dropped,
    }
  })
}

/** Moves the outcomes of a round that started with `before` uninformed nodes into `next` or `ended`. */
function collectOutcomes(
  distribution: UninformedDistribution,
  before: number,
  next: Map<number, SenderRow>,
  ended: Float64Array,
): void {
  ended[0] = (ended[0] as number) + distribution.take(0)
  for (let w = distribution.low; w <= distribution.high; w++) {
    const probability = distribution.take(w)
    if (w === before) ended[w] = (ended[w] as number) + probability
    else if (probability > 0) {
      const row = ensureRow(next, w, before - w)
      row[before - w] = (row[before - w] as number) + probability
    }
  }
  distribution.clear()
}

function ensureRow(rows: Map<number, SenderRow>, w: number, senders: number): SenderRow {
  const row = rows.get(w)
  if (row !== undefined && row.length > senders) return row
  const wider = new Float64Array(senders + 1 + Math.ceil(senders / 4))
  if (row !== undefined) wider.set(row)
  rows.set(w, wider)
  return wider
}

function summarizeRows(rows: Map<number, SenderRow>, ended: Float64Array): ReachStats {
  const byMissed = Float64Array.from(ended)
  for (const [w, row] of rows)
    byMissed[w] = row.reduce((sum, probability) => sum + probability, byMissed[w] as number)
  return summarizeReach(byMissed)
}
