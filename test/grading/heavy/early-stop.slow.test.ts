import { expect, it } from 'vitest'
import { stopRunawaysEarly } from '../../../lib/grading/evaluate/early-stop.ts'
import { selectExecution } from '../../../lib/rules/grader/execution.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { createPlan } from '../../support/run.ts'

const harness = await setUpHarness(1)
const { grader } = await harness.createGradeOptions('1.5')
const stopped = { kind: 'capped', cap: 'messages', limit: 1000 }
const finished = { kind: 'finished' }

// Each program ends by itself, after 1,200 to 1,600 messages.
it.each([
  ['a storm', 'start(1); bounce(600)', 2000, stopped],
  ["a loop that won't reach the cap", 'start(1); bounce(600)', 1e9, finished],
  ['a flood with few copies of each message', 'start(40); bounce(760)', 2000, finished],
  ['heavy traffic from timers', 'for (let ms = 1; ms <= 600; ms++) start(1, ms); bounce(0)', 2000, finished],
])('reports progress, and stops only a runaway: %s', async (_, code, messages, end) => {
  const bundle = await harness.bundle(`export default (node) => {
    const ping = (value) => { node.send(node.peers[0], { type: 'ping', value }) }
    const start = (values, ms = 1) => setTimeout(() => { while (values--) ping(values) }, ms)
    const bounce = (left) => node.on('ping', ({ value }) => { if (left-- > 0) ping(value) })
    ${code}
  }`)
  const events: unknown[] = []
  const options = stopRunawaysEarly(grader, {
    execution: { ...selectExecution({ kind: 'built', bundle }), stopsRunawaysEarly: true },
    onEvent: (event) => events.push(event),
  })
  const plan = createPlan({ nodes: ['n1', 'n2'], until: 100_000, caps: { messages } })
  expect((await runBundle(harness.sandbox, bundle, [plan], options))[0]?.end).toMatchObject(end)
  expect(events).toMatchObject([{ kind: 'traffic', messages: 1000 }])
})
