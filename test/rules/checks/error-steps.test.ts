import { assert, expect, it } from 'vitest'
import { describeStep } from '../../../lib/analysis/explain/events.ts'
import { addErrorSteps } from '../../../lib/rules/checks/error-steps.ts'
import { fail } from '../../../lib/rules/checks/finding.ts'
import { findCauseStep, step } from '../../../lib/rules/checks/steps.ts'
import { simulateProgram } from '../../support/run.ts'

it('shows the error that caused a step, with its text and its request, once', () => {
  const text = 'a probe must list the changes since the last one'
  const run = simulateProgram((node) => {
    node.on('read', () => ({ type: 'read_ok', messages: [] }))
    node.on('probe', () => {
      throw node.error(12, text)
    })
    // An in-process program can't await a reply, but its filter sees one.
    node.filter(({ src }) => {
      if (src === 'n2') node.send(src, { type: 'give_up' })
      return true
    })
    if (node.id === 'n1') node.after(100, () => void node.rpc('n2', { type: 'probe' }).catch(() => {}))
  })
  const [request, error, reaction] = run.messages()
  assert(request && error && reaction)
  const violation = addErrorSteps(run, fail({ reason: '', message: '', steps: [step.sent(reaction)] }))
  const { steps } = violation
  expect(steps.map(({ eventId }) => eventId)).toEqual([request.event.id, error.event.id, reaction.event.id])
  expect(findCauseStep(steps)?.eventId).toBe(reaction.event.id)
  expect(steps.map((cited) => describeStep(cited, run))[1]?.arrow?.remark).toContain(text)
  expect(addErrorSteps(run, violation)).toEqual(violation)
})
