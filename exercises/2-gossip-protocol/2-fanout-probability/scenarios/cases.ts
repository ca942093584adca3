import { pickRandom, type Rng, randInt, toShuffled } from '#scenarios'
import { computeSingleSenderMiss, findSingleSenderFanout, meetsTargetExactly } from '#theory'
import type { Body } from '#trace'
import { epidemicMiss, epidemicSolution } from '../checks/fanout-calculated.ts'
import type { Calculation, Simulation } from '../checks/fanout-requests.ts'

/** What no question may come nearer to than this, unless it meets it exactly: P(miss) and 1 − target. */
const margin = 1e-6

export function calculation({ nodes, target, rounds }: Calculation, model?: string): Body {
  return {
    type: 'calc_fanout',
    nodes,
    target_prob: target,
    rounds,
    ...(model === undefined ? {} : { model }),
  }
}

export function simulation(question: Simulation): Body {
  return { type: 'simulate_gossip', ...question }
}

/** Different every time, of all sizes, with targets as people write them. */
export function ordinary(random: Rng, count: number): Calculation[] {
  return distinct(count, () => {
    const places = randInt(random, 1, 4)
    return {
      nodes: randInt(random, 3, pickRandom(random, [12, 60, 300])),
      target: rounded(random(), places) || 0.5,
      rounds: randInt(random, 1, 12),
    }
  })
}

/** The target is met exactly, by the fanout with which this begins; not one digit is missing from it. */
export function met(random: Rng, count: number): Calculation[] {
  return distinct(count, () => {
    // A fraction with nothing but 2 and 5 in its denominator is a decimal, and so are its powers.
    const others = pickRandom(random, [2, 4, 5, 8, 10, 16, 20, 25, 30, 40, 50, 60, 80, 100])
    const fanout = randInt(random, 1, others - 1)
    const rounds = randInt(random, 1, 6)
    const target = rounded(1 - ((others - fanout) / others) ** rounds, 10)
    const question = { nodes: others + 1, target, rounds }
    return meetsTargetExactly(question, fanout, target) && target <= 0.999 ? question : undefined
  })
}

/** The target is met or missed by a hair, from 2 to 100 millionths. */
export function near(random: Rng, count: number): Calculation[] {
  return distinct(count, () => {
    const nodes = randInt(random, 3, 100)
    const rounds = randInt(random, 1, 6)
    const miss = computeSingleSenderMiss({ nodes, rounds }, randInt(random, 1, nodes - 2))
    const hair = (random() < 0.5 ? 1 : -1) * (2e-6 + random() * 98e-6)
    const target = rounded(1 - miss + hair, 8)
    return miss >= 0.001 ? { nodes, target, rounds } : undefined
  })
}

export function epidemics(random: Rng, count: number): Calculation[] {
  const questions: Calculation[] = []
  while (questions.length < count) {
    const question = {
      nodes: randInt(random, 3, pickRandom(random, [8, 14, 20])),
      target: pickRandom(random, [0.5, 0.9, 0.95, 0.99, 0.999]),
      rounds: randInt(random, 3, 8),
    }
    const { fanout } = epidemicSolution(question)
    const isClear = (k: number) =>
      k < 1 || Math.abs(epidemicMiss(question, k) - (1 - question.target)) > 2 * margin
    if (isClear(fanout) && isClear(fanout - 1)) questions.push(question)
  }
  return questions
}

/** So many questions, none twice, of which each is met exactly or clearly not. */
function distinct(count: number, draw: () => Calculation | undefined): Calculation[] {
  const questions = new Map<string, Calculation>()
  while (questions.size < count) {
    const question = draw()
    if (question !== undefined && isClear(question)) questions.set(JSON.stringify(question), question)
  }
  return [...questions.values()]
}

function isClear(question: Calculation): boolean {
  const { target } = question
  if (!(target > 0 && target < 1)) return false
  const fanout = findSingleSenderFanout(question, target)
  return [fanout - 1, fanout].every(
    (k) =>
      k < 1 ||
      meetsTargetExactly(question, k, target) ||
      Math.abs(computeSingleSenderMiss(question, k) - (1 - target)) > 1.5 * margin,
  )
}

function rounded(probability: number, places: number): number {
  return Number(probability.toFixed(places))
}

/** In random order. */
export function mixed<T>(random: Rng, ...lists: T[][]): T[] {
  return toShuffled(random, lists.flat())
}
