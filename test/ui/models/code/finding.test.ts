import { expect, it } from 'vitest'
import { partition } from '#scenarios'
import { step } from '../../../../lib/grading/checks/steps.ts'
import type { CheckResult } from '../../../../lib/grading/report/report.ts'
import type { EventOf } from '../../../../lib/simulator/trace/event.ts'
import { buildCodeView, type RecordedCode } from '../../../../lib/ui/models/code/code-view.ts'
import { openCode } from '../../../../lib/ui/models/code/opening.ts'
import { createViewer } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'
import { violatedReport } from '../../reports.ts'

const sendingLine = { file: 'f', line: 2 }

/** The explanation cites n1's message to n2 at 100 ms, and ends at n2. */
function openWithPartition(from: number) {
  const faults = [partition('halves', from, 300, [{ from: ['n1'], to: ['n2'] }])]
  const trace = floodTrace(line(2), [broadcast(100, 'n1', 42)], { faults })
  const send = trace.events.find(
    (event) => event.kind === 'send' && event.src === 'n1' && event.dest === 'n2',
  ) as EventOf<'send'>
  const failed = violatedReport.checks.find(({ status }) => status === 'failed') as CheckResult
  const steps = [step.event(send, '', 42), step.missing(600, '', { node: 'n2', value: 42 })]
  const lines = [{ file: 'f', line: 1, count: 1 }]
  const sends = [{ eventId: send.id, line: sendingLine }]
  const recording: RecordedCode = {
    kind: 'recorded',
    sources: { f: 'store()\nsend()' },
    steps: [{ node: 'n1', at: 100, activity: '', lines, sends, changes: [], caught: [] }],
  }
  return buildCodeView(openCode(createViewer(trace, { ...failed, at: 600, steps }), recording), recording)
}

it('opens on a dropped message that was never resent', () => {
  expect(openWithPartition(50)).toMatchObject({
    line: sendingLine,
    finding: { kind: 'not-resent', to: 'n2' },
  })
})

it('claims nothing about a message that arrived', () => {
  expect(openWithPartition(200).finding).toBeUndefined()
})
