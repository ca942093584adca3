import { expect, it } from 'vitest'
import { listMessageFaults } from '../../../lib/rules/checks/message-faults.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { simulateProgram } from '../../support/run.ts'

/** n1 sends the pages 1, 2 and 1 again, 100 ms apart. */
const pager: ProgramMain = (node) => {
  node.on('page', () => {})
  if (node.id === 'n1')
    for (const [index, page] of [1, 2, 1].entries())
      node.after(100 * (index + 1), () => node.send('n2', { type: 'page', page }))
}

it.each([
  ['was delayed', [150], 'before an older one'],
  ['was lost', [], 'before a repeat of an older one'],
])('tells reordering from a repeat, if the first message %s', (_, delays, wording) => {
  const run = simulateProgram(pager, {
    nodes: ['n1', 'n2'],
    operations: [],
    deliveryDelays: { 'n1>n2#1': delays },
  })
  const older = run
    .messages()
    .filter(({ event, deliveries }) => event.body.page === 1 && deliveries.length > 0)
  const steps = listMessageFaults(run, {
    ids: new Set(),
    messages: older.slice(0, 1),
    value: undefined,
    until: 1000,
  })
  expect(steps.at(-1)?.text).toContain(wording)
})
