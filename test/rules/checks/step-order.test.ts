import { expect, it } from 'vitest'
import { sortSteps } from '../../../lib/rules/checks/step-order.ts'
import { step } from '../../../lib/rules/checks/steps.ts'
import type { SentMessage } from '../../../lib/simulator/trace/trace-index.ts'
import { sendOnceProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

it('orders the events of one instant as the trace does', () => {
  const run = simulateProgram(sendOnceProgram, { nodes: ['n1', 'n2'], operations: [broadcast(100, 'n1', 7)] })
  const message = run.messages()[0] as SentMessage
  const sent = step.sent(message)
  const steps = sortSteps([{ ...step.received(message), at: sent.at }, sent])
  expect(steps.map(({ kind }) => kind)).toEqual(['send', 'deliver'])
})
