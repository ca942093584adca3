import { expect, it } from 'vitest'
import { gradeSubmission } from '../../lib/submission/grade-submission.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

it.each([
  ['before the verdict', 'planned', []],
  ['during the debrief', 'stage', ['passed']],
  ['after grading', undefined, []],
])('an interruption %s saves only a pass that would be lost', async (_, abortOn, expected) => {
  const { task, file, sandbox, now } = await harness.createGradeOptions('0.1')
  const controller = new AbortController()
  const saved: string[] = []
  await gradeSubmission(
    sandbox,
    { task, file },
    { cwd: process.cwd(), now },
    {
      seed: 1,
      onEvent: ({ kind }) => kind === abortOn && controller.abort(),
      keepPass: { signal: controller.signal, save: ({ report }) => void saved.push(report.verdict) },
    },
  )
  controller.abort()
  expect(saved).toEqual(expected)
})
