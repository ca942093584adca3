import { describe, expect, it } from 'vitest'
import { step } from '../../../lib/grading/checks/steps.ts'
import { citeSources } from '../../../lib/grading/grade/cite-sources.ts'
import type { CheckResult } from '../../../lib/grading/grade/report.ts'
import { runIdForPlan } from '../../../lib/grading/grade/run-id.ts'
import { runBundle } from '../../../lib/grading/grade/run-plans.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()
harness.write(
  'forward.ts',
  `export function forward(node: any) {\n  node.send('n2', { type: 'gossip' })\n}\n`,
)
const bundle = await harness.bundle(`import { forward } from './forward.ts'
export default function (node: any) {
  node.on('broadcast', () => {
    forward(node)
    return { type: 'broadcast_ok' }
  })
  node.on('gossip', () => {
    node.now()
  })
}`)

/** Returns the citations for a check that has a step for each message event. */
async function cite(requests: number, replay?: string) {
  const plan = createPlan({ operations: Array.from({ length: requests }, () => broadcast(0, 'n1', 7)) })
  const [trace] = (await runBundle(harness.sandbox, bundle, [plan])) as [Trace]
  const check: CheckResult = {
    id: 'check',
    name: '',
    status: 'failed',
    required: true,
    message: '',
    replay: replay ?? runIdForPlan('1.1', plan),
    steps: trace.events.flatMap((event) =>
      'src' in event ? step.event(event, `${event.kind} ${event.src}>${event.dest}`) : [],
    ),
  }
  const [cited] = await citeSources([check], { task: '1.1', sandbox: harness.sandbox, bundle, trace })
  return cited?.steps?.flatMap(({ text, source }) => (source ? [[text, source.file, source.line]] : []))
}

describe('steps', () => {
  it('cite the line that sent or handled their message', async () => {
    expect(await cite(1)).toEqual([
      ['send c1>n1', 'program.ts', 4],
      ['deliver c1>n1', 'program.ts', 4],
      ['send n1>n2', 'forward.ts', 2],
      ['send n1>c1', 'program.ts', 5],
      ['deliver n1>n2', 'program.ts', 8],
    ])
  })

  it('cite nothing if they are about another run', async () => {
    expect(await cite(1, '1.1-other-s1')).toEqual([])
  })

  it('cite nothing in a large run', async () => {
    expect(await cite(400)).toEqual([])
  })
})
