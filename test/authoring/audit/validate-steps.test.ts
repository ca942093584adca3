import { expect, it } from 'vitest'
import { type StepDefect, validateSteps } from '../../../lib/authoring/audit/verify-programs.ts'
import { type Step, step } from '../../../lib/rules/checks/steps.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createPlan } from '../../support/run.ts'

const event = {
  id: 0,
  at: 5,
  kind: 'send',
  message: 0,
  src: 'n1',
  dest: 'n2',
  body: { type: 'gossip' },
} as const
const plan = createPlan({ nodes: ['n1', 'n2', 'n3'] })
const trace: Trace = { version: 1, plan, events: [event], end: { kind: 'finished', at: 5 } }
const sent = step.event(event, '')

it.each<[StepDefect | undefined, Step[]]>([
  [undefined, [sent, step.neverSent(5, 'n2', 'n3', 7)]],
  ['no-anchor', [step.note(5, '', { node: 'n1' })]],
  ['out-of-order', [sent, step.note(4, '')]],
  ['unknown-event', [{ ...sent, eventId: 1 }]],
  ['wrong-time', [{ ...sent, at: 6 }]],
  ['wrong-node', [{ ...sent, node: 'n3' }]],
  ['wrong-link', [{ ...sent, link: { from: 'n2', to: 'n1' } }]],
])('returns %s', (defect, steps) => {
  expect(validateSteps(steps, trace)).toBe(defect)
})
