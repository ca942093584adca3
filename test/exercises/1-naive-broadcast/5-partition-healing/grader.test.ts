import { expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/5-partition-healing/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import fireAndForget from '../../../../solutions/1-naive-broadcast/5-partition-healing/mistakes/fire-and-forget.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

/**
 * The slowest right program that the derivation beside the loss speaks of: nothing is passed on at once; once a second
 * each node sends each neighbour all it knows. Without loss a value takes up to 1.01 s for a hop.
 */
const slowest: ProgramMain = (node: Node) => {
  let neighbours: string[] = []
  const seen = installBroadcastHandlers(node)
  node.on('topology', ({ topology }) => {
    neighbours = topology[node.id]
    return { type: 'topology_ok' }
  })
  node.on('all', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
  })
  node.after(1000 * node.random(), () => {
    node.every(1000, () => {
      for (const neighbour of neighbours) node.send(neighbour, { type: 'all', messages: [...seen] })
    })
  })
}

const seeds = [1, 2]
const clusters = grader.scenarios.filter(({ name, seeds }) => name !== 'one-node' && seeds > 0)

testScenarios(
  grader,
  { 'a program that needs a second for every hop': slowest },
  { scenarios: clusters, seeds },
)

it.each(clusters)('$name is the same plan for the same seed, and another for another', ({ name }) => {
  const draft = (seed: number) => ({ ...buildScenarioPlan(grader, name, seed), seed: 0 })
  expect(draft(7)).toEqual(draft(7))
  expect(draft(7)).not.toEqual(draft(8))
})

// In the majorities ring a flood finds its way round every cut.
const splitting = clusters.filter(({ name }) => name !== 'majorities-ring')

it.each(splitting)('$name never lets a program pass that sends everything once', ({ name }) => {
  for (const seed of seeds)
    expect(
      findFailedChecks(grader, simulateProgram(fireAndForget, buildScenarioPlan(grader, name, seed))),
    ).toContain('healed')
})
