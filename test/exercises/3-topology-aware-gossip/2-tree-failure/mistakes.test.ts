import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/grader.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import type { Fault } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/solution.ts'
import heartbeats from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/heartbeats.js'
import waitsForSubtree from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/waits-for-subtree.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createEvidenceFinder, detectMistakes, loadBuggyPrograms } from '../../../support/task-grading.ts'
import { crash, crashAfterAck, pause, simulateTree, type TimedBroadcast } from './fixtures.ts'

const getBuggyProgram = await loadBuggyPrograms('3-topology-aware-gossip/2-tree-failure')
const findEvidence = createEvidenceFinder(grader)

type Scenario = [TimedBroadcast[], Fault[]]

// The programs build a binary tree: n1 → n2, n3; n2 → n4, n5; n3 → n6, n7; n4 → n8, n9.
const values: TimedBroadcast[] = [
  [1100, 'n1', 4242],
  [1200, 'n1', 4343],
]
const childCrash: Scenario = [values, [crash('n2', 1050)]]
const parentCrash: Scenario = [
  [
    [1100, 'n4', 4242],
    [1110, 'n4', 4343],
  ],
  [crash('n2', 1050)],
]
const crashAfterAcking: Scenario = [values, [crashAfterAck('n2')]]
const longPause: Scenario = [values, [pause('n2', 1050, 2850)]]
const restart: Scenario = [[...values, [3600, 'n3', 4444], [3700, 'n6', 4545]], [crash('n2', 1050, 3000)]]
const numberAndString: Scenario = [
  [
    [1300, 'n1', 4242],
    [1400, 'n1', '4242'],
    [1410, 'n1', 4343],
  ],
  [crash('n2', 1050)],
]
const scenarios = [childCrash, parentCrash, crashAfterAcking, longPause, restart, numberAndString]

const simulate = (main: ProgramMain, [broadcasts, faults]: Scenario) =>
  simulateTree(main, broadcasts, faults, { until: 6000, size: 9 })

it.each([
  ['the solution', solution],
  ['a variant that waits for its subtree', waitsForSubtree],
  ['a variant with heartbeats', heartbeats as ProgramMain],
])('detects no mistakes in %s under any fault', (_, main) => {
  expect(scenarios.flatMap((scenario) => detectMistakes(grader, simulate(main, scenario)))).toEqual([])
})

it.each([
  ['reached', 'n2'],
  ['cost', 'n4'],
])('never-forgives: the "%s" check blames the evicting node, not the one that crashed', (checkId, to) => {
  const run = simulate(getBuggyProgram('never-forgives'), restart)
  const finding = grader.checks.find(({ id }) => id === checkId)?.evaluate(run)
  const cause = finding && findCauseStep(expectFailure(finding).steps)
  expect(cause).toMatchObject({ node: 'n1', link: { from: 'n1', to }, value: 4444 })
})

describe('a program that tracks one pending value per neighbor', () => {
  it.each(['mixes-up-twins', 'timeout-never-fires'])("isn't misdiagnosed as %s", (slug) => {
    const runs = scenarios.map((scenario) => simulate(getBuggyProgram('one-wait-per-neighbour'), scenario))
    expect(runs.flatMap((run) => findEvidence(slug, run) ?? [])).toEqual([])
  })
})

describe('a program with the wrong ack timeout', () => {
  const withClockSpeed =
    (factor: number): ProgramMain =>
    (node) =>
      solution(Object.create(node, { now: { value: () => node.now() * factor } }))

  it("isn't diagnosed as counting neighbors when the timeout is doubled", () => {
    expect(findEvidence('counts-neighbours', simulate(withClockSpeed(1 / 2), childCrash))).toBeUndefined()
  })
})
