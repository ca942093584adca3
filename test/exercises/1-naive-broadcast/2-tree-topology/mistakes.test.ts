import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/2-tree-topology/grader/grader.ts'
import { evaluateRun } from '../../../../lib/grading/evaluate/evaluate.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import { fullMeshTopology, gridTopology, lineTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Topology } from '../../../../lib/simulator/trace/plan.ts'
import batchingProgram from '../../../../solutions/1-naive-broadcast/2-tree-topology/variants/kruskal-batches.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  createEvidenceFinder,
  detectMistakes,
  findFailedChecks,
  loadBuggyPrograms,
} from '../../../support/task-grading.ts'
import { allNeighbors, createForwardingProgram, withValueAcks } from '../../../support/tree-programs.ts'

const buggyProgram = await loadBuggyPrograms('1-naive-broadcast/2-tree-topology')
const evidence = createEvidenceFinder(grader)

const simulate = (main: ProgramMain, topology: Topology = gridTopology(4)) => {
  const operations = Object.keys(topology).map((node, index) =>
    broadcast(100 + 7 * index, node, 1000 + index, `c${index + 1}`),
  )
  return simulateProgram(main, { topology, operations, until: 3000 })
}

describe('diagnosis', () => {
  it('finds no mistakes in a correct program that batches', () => {
    expect(detectMistakes(grader, simulate(batchingProgram))).toEqual([])
  })

  it.each(['floods-instead-of-tree', 'inconsistent-trees', 'echoes-to-sender'])(
    'detects only %s in its example program',
    (slug) => {
      expect(detectMistakes(grader, simulate(buggyProgram(slug)))).toEqual([slug])
    },
  )

  it.each<[string, ProgramMain, Topology]>([
    ['floods-instead-of-tree', buggyProgram('floods-instead-of-tree'), fullMeshTopology(3)],
    ['echoes-to-sender', buggyProgram('echoes-to-sender'), lineTopology(2)],
  ])('detects %s in a minimal cluster', (slug, main, topology) => {
    expect(evidence(slug, simulate(main, topology))).toBeDefined()
  })
})

it.each([
  ['grid-5x5', 1001],
  ['random-30', 1002],
])('inconsistent-trees blames a broken link in %s', (scenario, seed) => {
  const main = buggyProgram('inconsistent-trees')
  const plan = buildScenarioPlan(grader, scenario, seed)
  // A node sends a client's value to all its tree neighbors, which reveals its view of the tree.
  const isTreeLink = (from: string, to: string) =>
    simulateProgram(main, { ...plan, operations: [broadcast(100, from, 1)] }).messages({ from, to }).length >
    0
  const run = simulateProgram(main, plan)
  const failures = evaluateRun(grader, run).findings.filter(
    ({ check, finding }) => !check.isStar && finding.kind === 'fails',
  )
  expect(failures.map(({ check }) => check.id)).toEqual(['no-lost-values'])
  for (const { finding } of failures) {
    const { from = '', to = '' } = findCauseStep(expectFailure(finding).steps)?.link ?? {}
    // A value is lost where only the receiver uses the edge.
    expect([isTreeLink(from, to), isTreeLink(to, from)]).toEqual([false, true])
  }
})

it('fails a tree that uses edges outside the topology', () => {
  const star = createForwardingProgram((node) => (node.id === 'n1' ? [...node.peers] : ['n1']))
  const run = simulateProgram(star, buildScenarioPlan(grader, 'grid-5x5'))
  expect(findFailedChecks(grader, run)).toEqual(['neighbors-only'])
})

describe('diagnosis does not report', () => {
  const flood = createForwardingProgram(allNeighbors)

  it('floods-instead-of-tree if the topology is already a tree', () => {
    expect(evidence('floods-instead-of-tree', simulate(flood, lineTopology(5)))).toBeUndefined()
  })

  it('inconsistent-trees if the topology is already a tree', () => {
    const main = createForwardingProgram((node, topology) => {
      const index = Object.keys(topology).indexOf(node.id)
      return allNeighbors(node, topology).filter((other) => Object.keys(topology).indexOf(other) > index)
    })
    const operations = [broadcast(100, 'n1', 1000), broadcast(200, 'n3', 1001, 'c2')]
    const run = simulateProgram(main, { topology: fullMeshTopology(2), operations, until: 2000 })
    expect(evidence('inconsistent-trees', run)).toBeUndefined()
  })

  it('inconsistent-trees if no node relays values', () => {
    const main: ProgramMain = (node) => {
      flood(node)
      const send = node.send
      node.on('relay', () => {})
      node.send = (to, body) => send(to, { ...body, type: 'relay' })
    }
    const operations = [broadcast(100, 'n1', 1000), broadcast(200, 'n2', 1001, 'c2')]
    const run = simulateProgram(main, { topology: fullMeshTopology(4), operations })
    expect(evidence('inconsistent-trees', run)).toBeUndefined()
  })

  it('echoes-to-sender for an ack that contains the value', () => {
    const run = simulate(withValueAcks(flood), lineTopology(2))
    expect(evidence('echoes-to-sender', run)).toBeUndefined()
  })
})
