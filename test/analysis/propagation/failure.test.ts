import { describe, expect, it } from 'vitest'
import type { ExplainedFailure } from '../../../lib/analysis/propagation/failure.ts'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import type { CheckResult } from '../../../lib/report/report.ts'
import { type Step, step } from '../../../lib/rules/checks/steps.ts'
import type { Operation, SentMessage } from '../../../lib/simulator/trace/trace-index.ts'
import { broadcast, floodTrace, line } from '../../render/flood.ts'
import { createCheck } from '../../render/reports.ts'

const network = buildNetworkView(
  floodTrace(line(3), [broadcast(1254, 'n1', 7), broadcast(2000, 'n3', 42)], {
    latency: { kind: 'constant', ms: 13 },
  }),
)

const request = step.requested(
  network.index.operations.find(({ request }) => request.message === 7) as Operation,
)
const message = network.index.serverMessages[0] as SentMessage
const [sent, received] = [step.sent(message), step.received(message)]
const neverSent = step.neverSent(1267, 'n2', 'n3', 7)

function explain(overrides: Partial<CheckResult>) {
  return createViewer(network.trace, createCheck('delivery', 'Delivery', { status: 'failed', ...overrides }))
    .focus as ExplainedFailure
}

describe("a viewer's failure", () => {
  it('takes its value from the check, falling back to a step and then to the message that was sent', () => {
    expect(explain({ value: 42, steps: [neverSent] }).value?.value).toBe(42)
    expect(explain({ steps: [step.note(0, '', { value: 42 }), sent] }).value?.value).toBe(42)
    expect(explain({ steps: [sent] }).value?.value).toBe(7)
  })

  it('focuses on a missing action, no earlier than its deadline', () => {
    const steps = [sent, neverSent, received]
    expect(explain({ steps, at: 1254 }).at).toBe(1267)
    expect(explain({ steps, at: 1280 })).toMatchObject({ at: 1280, node: 'n2' })
  })

  it('prefers the step that is marked as the cause', () => {
    expect(explain({ steps: [step.cause(sent), neverSent] })).toMatchObject({ node: 'n1' })
  })

  it('keeps its focus when the message and steps are reworded', () => {
    const steps = [request, sent, neverSent]
    const text = 'n3 never sent 42 to n1 at 2 s.'
    const getFocus = (message: string, steps: Step[]) => {
      const { at, node, value } = explain({ message, steps })
      return { at, node, value }
    }
    const reworded = steps.map((original) => ({ ...original, text }))
    expect(getFocus(text, reworded)).toEqual(getFocus('n3 never received 7.', steps))
  })

  it('accepts a result that has no steps', () => {
    expect(explain({ at: 1280 })).toMatchObject({
      value: undefined,
      at: 1280,
    })
  })
})
