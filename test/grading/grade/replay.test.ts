import { describe, expect, it } from 'vitest'
import { replay } from '../../../lib/grading/grade/replay.ts'
import { fail, holds } from '../../../lib/rules/checks/finding.ts'
import type { Check, Grader } from '../../../lib/rules/grader/grader.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { createGradeOptions } from '../../support/first-task.ts'
import {
  createTestGrader,
  lostValuesCheck,
  markShrunkFrom,
  runLargeScenario,
  runSmallScenario,
} from '../../support/grader.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { storeOnlyProgram } from '../../support/programs.ts'

/** No program can pass this check with two nodes. */
const sixNodesCheck: Check = {
  id: 'six-nodes',
  name: 'Six nodes are up',
  scenarios: ['small'],
  modes: [],
  evaluate: ({ index }) =>
    index.liveNodes.size === 6 ? holds : fail({ reason: 'too-few-nodes', message: '', steps: [] }),
}

/** Replays a saved plan that was shrunk from six nodes to two. */
async function replayShrunkRun(main: ProgramMain, overrides: Partial<Grader> = {}) {
  const { plan } = markShrunkFrom(
    runLargeScenario(storeOnlyProgram),
    runSmallScenario(storeOnlyProgram),
  ).trace
  const grader = createTestGrader([], { checks: [lostValuesCheck, sixNodesCheck], ...overrides })
  const { report, featuredRun } = await replay(
    { ...createGradeOptions(main), grader },
    { task: '1.1', scenario: 'small', seed: 1, shrunk: true },
    plan,
  )
  return { report, plan: featuredRun?.plan }
}

describe('replaying a shrunk run', () => {
  it('uses the saved plan and reproduces the failure', async () => {
    const { report, plan } = await replayShrunkRun(storeOnlyProgram)
    expect(plan).toMatchObject({ nodes: ['n1', 'n2'], shrunkFrom: { nodes: 6 } })
    expect(report.checks[0]).toMatchObject({ status: 'failed', replay: '1.1-small-s1-min' })
  })

  it('skips checks that the reference solution also fails', async () => {
    const { report } = await replayShrunkRun(solution)
    expect(report).toMatchObject({ verdict: 'passed', checks: [{ status: 'passed' }, { status: 'skipped' }] })
  })

  it('ignores coverage goals', async () => {
    const { scenarios } = createTestGrader()
    const coverageGoals = [{ name: 'six nodes are up', isMet: () => false }]
    const { report } = await replayShrunkRun(solution, {
      scenarios: scenarios.map((scenario) => ({ ...scenario, coverageGoals })),
    })
    expect(report.verdict).toBe('passed')
  })
})
