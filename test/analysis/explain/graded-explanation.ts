import { expect } from 'vitest'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import { findLeadingCheck } from '../../../lib/report/report.ts'
import type { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { locateProgram } from '../../support/program-files.ts'

/** Grades a program in test/programs/. `opening` is the event that its explanation opens on, and `calls` are that event's. */
export async function explainProgram(harness: Awaited<ReturnType<typeof setUpHarness>>, name: string) {
  const options = await harness.createGradeOptions(name.slice(0, 3))
  const { report, featuredRun } = await grade({ ...options, file: locateProgram(name) })
  const { explanation } = report
  const check = findLeadingCheck(report)
  expect.assert(featuredRun && explanation && check)
  const viewer = createViewer(featuredRun, check, { explanation })
  const opening = explanation.events[explanation.opensOn]
  return { explanation, check, viewer, opening, calls: opening?.calls ?? [] }
}
