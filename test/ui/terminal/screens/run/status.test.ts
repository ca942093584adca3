import { expect, it } from 'vitest'
import type { GradeEvent } from '../../../../../lib/grading/report/grade-event.ts'
import { renderGraded } from './render-graded.ts'

const passed: GradeEvent = { kind: 'verdict', verdict: 'passed' }

it.each<[RegExp, GradeEvent[]]>([
  [/passed . searching schedules$/m, [passed, { kind: 'stage', stage: 'searching' }]],
  [/passed . preparing the debrief$/m, [passed, { kind: 'stage', stage: 'debriefing' }]],
  [/not started . grading$/m, [{ kind: 'verdict', verdict: 'violated', isStub: true }]],
  [
    /correct, but over budget . grading$/m,
    [{ kind: 'verdict', verdict: 'violated', overBudget: { isCorrect: true } }],
  ],
])('shows the verdict before the report: %s', async (status, events) => {
  const { text } = await renderGraded([events])
  expect(text()).toMatch(status)
})
