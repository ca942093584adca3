import { expect, it } from 'vitest'
import type { GradeEvent } from '../../../../lib/report/grade-event.ts'
import { renderGraded } from '../result/render-graded.ts'

const passed: GradeEvent = { kind: 'verdict', verdict: 'passed' }

it.each<[RegExp, GradeEvent[]]>([
  [
    /failed · . grading$/m,
    [
      { kind: 'stage', stage: 'checking-races' },
      { kind: 'verdict', verdict: 'violated' },
    ],
  ],
  [/passed · . preparing the debrief$/m, [passed, { kind: 'stage', stage: 'debriefing' }]],
  [/not started · . grading$/m, [{ kind: 'verdict', verdict: 'violated', isStub: true }]],
  [
    /correct, but over budget · . grading$/m,
    [{ kind: 'verdict', verdict: 'violated', overBudget: { isCorrect: true } }],
  ],
])('shows the verdict before the report: %s', async (status, events) => {
  const { text } = await renderGraded([events])
  expect(text()).toMatch(status)
})

it('shows no verdict during the race check', async () => {
  const { text } = await renderGraded([[{ kind: 'stage', stage: 'checking-races' }]])
  expect(text()).toMatch(/checking for data races$/m)
  expect(text()).not.toMatch(/passed . checking/)
})
