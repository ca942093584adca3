import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { readAttempts } from '../../lib/course/workspace/journal.ts'
import { getWorkspaceSubmission } from '../../lib/course/workspace/submission.ts'
import type { Report } from '../../lib/report/report.ts'
import { type GradingTrigger, recordGrading } from '../../lib/submission/record-grading.ts'
import { createCapturingContext } from '../cli/harness/context.ts'
import { createDirWithWorkspace, track } from '../cli/workbench.ts'
import { brokenReport, passedReport, violatedReport } from '../render/reports.ts'

const halfTyped: Report = { ...brokenReport, verdict: 'build-error' }
const edited = { ...violatedReport, programHash: 'edited' }
const crashed: Report = { ...violatedReport, verdict: 'threw' }
const starred = { ...passedReport, stars: passedReport.stars + 1 }

/** Each case follows one failed attempt, at second 0. */
const cases: [string, GradingTrigger, [second: number, Report][], number][] = [
  [
    'every requested grading',
    'request',
    [
      [1, violatedReport],
      [2, halfTyped],
    ],
    2,
  ],
  [
    'no save that fails',
    'save',
    [
      [1, edited],
      [600, crashed],
    ],
    0,
  ],
  ['no unchanged program', 'save', [[600, violatedReport]], 0],
  ["no save that doesn't build", 'save', [[600, halfTyped]], 0],
  [
    'only the saves that gain a pass or a star',
    'save',
    [
      [1, passedReport],
      [2, passedReport],
      [3, starred],
      [4, edited],
      [5, passedReport],
      [6, starred],
    ],
    2,
  ],
  [
    'only a pass when a task opens',
    'opening',
    [
      [600, edited],
      [601, passedReport],
      [602, edited],
    ],
    1,
  ],
]

it.each(cases)('counts %s', async (_, trigger, gradings, count) => {
  const cwd = await createDirWithWorkspace()
  const workspace = { folder: path.join(cwd, 'gossip-workspace') }
  const { context } = createCapturingContext(cwd, {}, onTestFinished)
  const submission = getWorkspaceSubmission(requireTask(track, '1.1', cwd), workspace)
  const record = (why: GradingTrigger, second: number, report: Report) =>
    recordGrading(
      submission,
      { report, failures: [] },
      1,
      { ...context, date: () => new Date(second * 1000).toISOString() },
      why,
    )
  record('request', 0, violatedReport)
  for (const [second, report] of gradings) record(trigger, second, report)
  expect(readAttempts(workspace, '1.1')).toHaveLength(1 + count)
})
