import { expect, it } from 'vitest'
import { explainStalledLink } from '../../../../lib/rules/checks/values/stalled-link.ts'
import type { TraceEvent } from '../../../../lib/simulator/trace/event.ts'
import { createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'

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
