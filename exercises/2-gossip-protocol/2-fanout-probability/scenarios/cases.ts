import { pickRandom, type Rng, randInt } from '#scenarios'
import { computeSingleSenderMiss, findSingleSenderFanout, meetsTargetExactly } from '#theory'
import type { Body } from '#trace'
import { computeEpidemicMiss, solveEpidemic } from '../checks/calculations.ts'
import type { Calculation, Simulation } from '../checks/fanout-requests.ts'

/** P(miss) must equal 1 − target or differ by more than this, so that any reasonable tolerance passes. */
const margin = 1e-6

export function calcRequest({ nodes, target, rounds }: Calculation, model?: string): Body {
  return {
    type: 'calc_fanout',
    nodes,
    target_prob: target,
    rounds,
    ...(model === undefined ? {} : { model }),
  }
}

export function simulateRequest(params: Simulation): Body {
  return { type: 'simulate_gossip', ...params }
}

/** Cases with various cluster sizes and targets of up to four decimal places. No target is met exactly. */
export function generateTypicalCases(rng: Rng, count: number): Calculation[] {
  return generateDistinctCases(count, () => {
    const places = randInt(rng, 1, 4)
    const params = {
      nodes: randInt(rng, 3, pickRandom(rng, [12, 60, 300])),
      target: roundTo(rng(), places) || 0.5,
      rounds: randInt(rng, 1, 12),
    }
    return meetsTargetExactly(params, findSingleSenderFanout(params, params.target), params.target)
      ? undefined
      : params
  })
}

/** Cases where some fanout meets the target exactly. */
export function generateExactCases(rng: Rng, count: number): Calculation[] {
  return generateDistinctCases(count, () => {
    // Denominators made mostly of 2s and 5s tend to give terminating decimals.
    const peers = pickRandom(rng, [2, 4, 5, 8, 10, 16, 20, 25, 30, 40, 50, 60, 80, 100])
    const fanout = randInt(rng, 1, peers - 1)
    const rounds = randInt(rng, 1, 6)
    const target = roundTo(1 - ((peers - fanout) / peers) ** rounds, 10)
    const params = { nodes: peers + 1, target, rounds }
    return meetsTargetExactly(params, fanout, target) && target <= 0.999 ? params : undefined
  })
}

/** Cases where some fanout meets or misses the target by 2·10⁻⁶ to 10⁻⁴. */
export function generateNearBoundaryCases(rng: Rng, count: number): Calculation[] {
  return generateDistinctCases(count, () => {
    const nodes = randInt(rng, 3, 100)
    const rounds = randInt(rng, 1, 6)
    const miss = computeSingleSenderMiss({ nodes, rounds }, randInt(rng, 1, nodes - 2))
    const offset = (rng() < 0.5 ? 1 : -1) * (2e-6 + rng() * 98e-6)
    const target = roundTo(1 - miss + offset, 8)
    return miss >= 0.001 ? { nodes, target, rounds } : undefined
  })
}

export function generateEpidemicCases(rng: Rng, count: number): Calculation[] {
  const cases: Calculation[] = []
  while (cases.length < count) {
    const params = {
      nodes: randInt(rng, 3, pickRandom(rng, [8, 14, 20])),
      target: pickRandom(rng, [0.5, 0.9, 0.95, 0.99, 0.999]),
      rounds: randInt(rng, 3, 8),
    }
    const { fanout } = solveEpidemic(params)
    const isUnambiguous = (k: number) =>
      k < 1 || Math.abs(computeEpidemicMiss(params, k) - (1 - params.target)) > 2 * margin
    if (isUnambiguous(fanout) && isUnambiguous(fanout - 1)) cases.push(params)
  }
  return cases
}

function generateDistinctCases(count: number, generate: () => Calculation | undefined): Calculation[] {
  const cases = new Map<string, Calculation>()
  while (cases.size < count) {
    const params = generate()
    if (params !== undefined && isUnambiguous(params)) cases.set(JSON.stringify(params), params)
  }
  return [...cases.values()]
}

function isUnambiguous(params: Calculation): boolean {
  const { target } = params
  if (!(target > 0 && target < 1)) return false
  const fanout = findSingleSenderFanout(params, target)
  return [fanout - 1, fanout].every(
    (k) =>
      k < 1 ||
      meetsTargetExactly(params, k, target) ||
      Math.abs(computeSingleSenderMiss(params, k) - (1 - target)) > 1.5 * margin,
  )
}

function roundTo(probability: number, places: number): number {
  return Number(probability.toFixed(places))
}
