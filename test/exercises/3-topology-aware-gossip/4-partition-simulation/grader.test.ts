import { expect, it } from 'vitest'
import {
  convergeWithinMs,
  findBlockedArrivals,
  findGroups,
} from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader/checks.ts'
import grader from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader/grader.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, testScenarios } from '../../../support/task-grading.ts'
import { createProgram, sendUnlessBlocked } from './fixtures.ts'

/** Correct but slow: gossips round-robin, reaching all four peers in 2.8 s. */
const roundRobinProgram = createProgram({
  skipsGossip: () => true,
  setup(state) {
    const { node, seen } = state
    let round = 0
    node.every(700, () => {
      const peer = node.peers[round++ % node.peers.length]
      if (peer !== undefined) sendUnlessBlocked(state, peer, { type: 'state', messages: [...seen] })
    })
  },
})

const eagerProgram = createProgram()

testScenarios(
  grader,
  {
    'a program that sends to all peers immediately': eagerProgram,
    'a program that gossips to one peer every 700 ms': roundRobinProgram,
  },
  { seeds: [1, 2] },
)

it('the slow-link scenario starts a block while a message is in flight', () => {
  const blockedArrivals = findBlockedArrivals(
    simulateProgram(eagerProgram, buildScenarioPlan(grader, 'in-flight')),
  )
  expect(blockedArrivals.some(({ sent, command }) => sent.event.id < command.arrival.id)).toBe(true)
})

it('two-groups gives each group time to converge', () => {
  const groups = findGroups(simulateProgram(eagerProgram, buildScenarioPlan(grader, 'two-groups'))).filter(
    ({ nodes, from, to }) => nodes.length < 5 && to - from > convergeWithinMs,
  )
  expect(groups.map(({ nodes }) => nodes.length).sort()).toEqual([2, 3])
})

it('generated runs partition the cluster with requests, and end with every node unblocked', () => {
  const runs = [1, 2, 3, 4, 6, 9, 11, 12].map((seed) =>
    simulateProgram(eagerProgram, buildScenarioPlan(grader, 'generated', seed)),
  )
  expect(runs.flatMap(({ trace }) => trace.plan.faults)).toEqual([])
  expect(runs.flatMap(findBlockedArrivals)).not.toEqual([])
  for (const run of runs) expect(findGroups(run).at(-1)?.nodes).toEqual(run.nodes)
})
