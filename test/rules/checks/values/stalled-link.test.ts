import { expect, it } from 'vitest'
import { describeLastLoss, explainStalledLink } from '../../../../lib/rules/checks/values/stalled-link.ts'
import type { TraceEvent } from '../../../../lib/simulator/trace/event.ts'
import { createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

it('mentions a retry that came after the deadline', () => {
  const run = runPartitioned(createRetryingProgram(9500), {})
  const since = run.replicas.learned(4711).get('n1') as TraceEvent
  const steps = explainStalledLink(run, {
    from: 'n1',
    to: 'n2',
    value: 4711,
    since,
    until: 11_000,
    isEncoded: false,
  })
  expect(steps.at(-1)?.text).toMatch(/between 2 s and 11 s\. It did at 11\.5 s\.$/)
})

it('dates the first loss of a value that a node discards twice', () => {
  const run = simulateProgram(
    (node) => {
      const messages: unknown[] = []
      node.on('read', () => ({ type: 'read_ok', messages }))
      node.on('broadcast', ({ message }) => {
        messages.push(message)
        node.after(50, () => void messages.pop())
        return { type: 'broadcast_ok' }
      })
    },
    { operations: [broadcast(100, 'n1', 7), broadcast(900, 'n1', 7)] },
  )
  expect(run.events('forget').map((loss) => describeLastLoss(run, loss).text)).toEqual([
    'n1 no longer had 7.',
    'n1 lost 7 again. The first time was at 150 ms.',
  ])
})
