import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import type { Check, Grader } from '../../../lib/grading/grade/grader.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import {
  createTestGrader,
  lostValuesCheck,
  markShrunkFrom,
  runLargeScenario,
  runSmallScenario,
} from '../../support/grader.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { createInProcessSandbox } from '../../support/in-process-sandbox.ts'
import { storeOnlyProgram } from '../../support/programs.ts'

const [task] = loadTrack(findPackageRoot()).tasks as [Task, ...Task[]]
const right = solutionFile(task)
const own = right.replace('solution.ts', 'mistakes/never-forwards.ts')

/** Two nodes cannot pass it, whatever their program does. */
const sixKnow: Check = {
  ...{ id: 'six-know', name: 'Six nodes know', scenarios: ['small'] },
  evaluate: ({ index }) =>
    index.liveNodes.size === 6 ? { kind: 'holds' } : { kind: 'fails', message: 'There are not six nodes.' },
}

/** Replays a kept run of two nodes, which was made of one of six, with this program. */
async function replaySmaller(main: ProgramMain, changes: Partial<Grader> = {}) {
  const { plan } = markShrunkFrom(
    runLargeScenario(storeOnlyProgram),
    runSmallScenario(storeOnlyProgram),
  ).trace
  const grader = createTestGrader([], { checks: [lostValuesCheck, sixKnow], ...changes })
  const sandbox = createInProcessSandbox({ [own]: main, [right]: solution })
  const job = { task, grader, file: own, seed: 1, sandbox, now: () => 0 }
  const { report, featuredRun } = await replay(
    job,
    { task: '1.1', scenario: 'small', seed: 1, shrunk: true },
    plan,
  )
  return { report, ran: featuredRun?.plan }
}

describe('a run that was made smaller and kept', () => {
  it('is run by its own plan, and fails as it did', async () => {
    const { report, ran } = await replaySmaller(storeOnlyProgram)
    expect(ran).toMatchObject({ nodes: ['n1', 'n2'], shrunkFrom: { nodes: 6 } })
    expect(report.checks[0]).toMatchObject({ status: 'failed', replay: '1.1-small-s1-min' })
  })

  it('is not asked what no program could pass in it', async () => {
    const { report } = await replaySmaller(solution)
    expect(report).toMatchObject({ verdict: 'passed', checks: [{ status: 'passed' }, { status: 'skipped' }] })
  })

  it('need not bring about what its scenario is for', async () => {
    const { scenarios } = createTestGrader()
    const sometimes = [{ name: 'six nodes are up', isMet: () => false }]
    const { report } = await replaySmaller(solution, {
      scenarios: scenarios.map((scenario) => ({ ...scenario, coverageGoals: sometimes })),
    })
    expect(report.verdict).toBe('passed')
  })
})
