import { describe, expect, it } from 'vitest'
import { convergenceMs } from '../../../../exercises/1-naive-broadcast/3-random-gossip/grader/checks.ts'
import grader from '../../../../exercises/1-naive-broadcast/3-random-gossip/grader/grader.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { checkConvergenceDeadline } from '../../../../lib/rules/checks/values/convergence-deadline.ts'
import { randInt } from '../../../../lib/rules/scenarios/sampling.ts'
import { fullMeshTopology, gridTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { createRng, type Rng } from '../../../../lib/simulator/random.ts'
import type { Topology } from '../../../../lib/simulator/trace/plan.ts'
import flood from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import tree from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import fixedPeers from '../../../../solutions/1-naive-broadcast/3-random-gossip/mistakes/fixed-peers.ts'
import gossipsOnce from '../../../../solutions/1-naive-broadcast/3-random-gossip/mistakes/gossips-once.ts'
import { measureFailureRate } from '../../../support/failure-rate.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { runPlan, workload } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

// Models the slowest programs that the hints suggest: synchronized rounds every 200 ms with two peers, so a value moves one hop per
// round. After an initial wait of up to 200 ms and a final exchange of three 20 ms messages, 24 rounds fit in 5 s.
const rounds = 24
const loss = 0.2

/** A transfer needs one, two or three messages to arrive, depending on the protocol. */
const protocols = {
  push: { isPull: false, successRate: 1 - loss },
  pull: { isPull: true, successRate: (1 - loss) ** 2 },
  digest: { isPull: false, successRate: (1 - loss) ** 3 },
}
type Protocol = keyof typeof protocols

/**
 * Estimates P(not converged) after each round by multilevel splitting (Kahn and Harris, 1951): converged samples are
 * replaced with copies of the others, and the surviving fractions are multiplied. The estimate is unbiased and resolves
 * probabilities far below 1 / samples.
 */
function estimateMissRates(
  topology: Topology,
  origins: string[],
  protocol: Protocol,
  maxRounds: number,
  rng: Rng,
): number[] {
  const nodes = Object.keys(topology)
  const samples = 600
  let states = new Array<Set<string>>(samples).fill(new Set(origins))
  const probabilities = [1]
  for (let round = 0; round < maxRounds; round++) {
    const unconverged = states
      .map((informed) => simulateRound(topology, informed, protocol, rng))
      .filter(({ size }) => size < nodes.length)
    probabilities.push((probabilities.at(-1) ?? 1) * (unconverged.length / samples))
    if (unconverged.length === 0) break
    states = states.map(() => unconverged[Math.floor(rng() * unconverged.length)] as Set<string>)
  }
  return Array.from({ length: maxRounds + 1 }, (_, round) => probabilities[round] ?? 0)
}

/** Each informed node pushes to two peers, or each uninformed node pulls from two. */
function simulateRound(topology: Topology, informed: Set<string>, protocol: Protocol, rng: Rng): Set<string> {
  const { isPull, successRate } = protocols[protocol]
  const after = new Set(informed)
  for (const node of isPull ? Object.keys(topology) : informed) {
    if (isPull && informed.has(node)) continue
    for (const peer of pickTwo(rng, topology[node] ?? [])) {
      if (isPull && !informed.has(peer)) continue
      if (rng() < successRate) after.add(isPull ? node : peer)
    }
  }
  return after
}

/** Samples without replacement, faster than a full shuffle. */
function pickTwo(rng: Rng, list: string[]): string[] {
  if (list.length <= 2) return list
  const [first, second] = [randInt(rng, 0, list.length - 1), randInt(rng, 0, list.length - 2)]
  return [first, second < first ? second : second + 1].map((index) => list[index] as string)
}

const corners = ['n1', 'n5', 'n21', 'n25']

/**
 * A union bound, per scenario, on the probability that a correct program misses the deadline. A run's last two values
 * are broadcast together. The value before them has a head start of at least 102 ms, and each earlier value 200 ms more.
 */
function estimateRejectionRates(protocol: Protocol): { [scenario: string]: number } {
  const estimate = (name: string, topology: Topology, origins: string[], maxRounds: number) =>
    estimateMissRates(topology, origins, protocol, maxRounds, createRng(1, `${name} ${protocol}`))
  const sumOverValues = (name: string, topology: Topology, values: number) => {
    const probabilities = estimate(name, topology, ['n1'], rounds + values)
    const headStarts = [0, ...Array.from({ length: values - 2 }, (_, index) => index)]
    return headStarts.reduce((sum, extraRounds) => sum + (probabilities[rounds + extraRounds] ?? 0), 0)
  }
  const lastGridValue = estimate('corners', gridTopology(5), corners, rounds)[rounds] ?? 0
  const earlierGridValues = 5 * (estimate('corner', gridTopology(5), ['n1'], rounds + 14)[rounds + 14] ?? 0)
  return {
    pair: countRuns('pair') * sumOverValues('pair', fullMeshTopology(2), 12),
    'mesh-5': countRuns('mesh-5') * sumOverValues('mesh-5', fullMeshTopology(5), 2),
    'mesh-25': countRuns('mesh-25') * sumOverValues('mesh-25', fullMeshTopology(25), 7),
    'grid-5x5': countRuns('grid-5x5') * (lastGridValue + earlierGridValues),
  }
}

function countRuns(scenario: string): number {
  return grader.scenarios.find(({ name }) => name === scenario)?.seeds ?? 0
}

describe('the 5 s deadline', () => {
  it.each<[Protocol, number]>([
    ['push', 1e-9],
    ['pull', 1e-8],
    ['digest', 1e-6],
  ])('rejects the slowest correct %s program with probability below %f', (protocol, bound) => {
    const probabilities = estimateRejectionRates(protocol)
    expect(Object.values(probabilities).reduce((sum, probability) => sum + probability)).toBeLessThan(bound)
  })

  it('would be too tight on the grid with a single origin', () => {
    const probabilities = estimateMissRates(
      gridTopology(5),
      ['n13'],
      'digest',
      rounds,
      createRng(1, 'middle'),
    )
    expect(probabilities[rounds]).toBeGreaterThan(1e-6)
  })
})

describe("detection rates on seeds that grading doesn't use", () => {
  const checkDeadline = (run: Run) => checkConvergenceDeadline(run, workload, convergenceMs)

  it.each([
    ['fixed-peers', fixedPeers],
    ['gossips-once', gossipsOnce],
  ])('catches %s in every 25-node run', (_, main) => {
    expect(measureFailureRate(grader, main, 'mesh-25', checkDeadline, 4)).toBe(1)
  })

  // Grading uses two of these runs, plus five larger ones with higher detection rates.
  it('catches gossips-once in most 2-node runs', () => {
    expect(measureFailureRate(grader, gossipsOnce, 'pair', checkDeadline, 20)).toBeGreaterThan(0.8)
  })
})

/** Stays within the rate limit, but every node contacts the same peers in the same order. */
function roundRobin(node: Node) {
  const seen = installBroadcastHandlers(node)
  let next = 0
  node.on('gossip', ({ messages }) => {
    for (const message of messages) seen.add(message)
  })
  node.every(170, () => {
    for (let sent = 0; sent < 3; sent++)
      node.send(node.peers[next++ % node.peers.length] as string, { type: 'gossip', messages: [...seen] })
  })
}

it.each([
  ['a flood', flood, 'mesh-25', ['message-rate']],
  ['a tree', tree, 'grid-5x5', ['convergence']],
  ['gossip without randomness', roundRobin, 'mesh-100', ['convergence', 'random-peers']],
])('rejects %s', (_, main, scenario, checks) => {
  expect(findFailedChecks(grader, runPlan(main, buildScenarioPlan(grader, scenario)))).toEqual(checks)
})
