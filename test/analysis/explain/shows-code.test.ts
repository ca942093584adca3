import { assert, expect, it } from 'vitest'
import { citeCountedSend } from '../../../lib/analysis/explain/counted-send.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import { findLeadingCheck } from '../../../lib/report/report.ts'
import { fail } from '../../../lib/rules/checks/finding.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { findCauseStep, step } from '../../../lib/rules/checks/steps.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { locateProgram } from '../../support/program-files.ts'
import { createPlan } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'
import { findKeyLine, listEventLines } from './shown-lines.ts'

const harness = await setUpHarness()

async function explain(name: string, scenario: string, shorten = (plan: Plan) => plan) {
  const task = name.slice(0, 3)
  const options = { ...(await harness.createGradeOptions(task)), file: locateProgram(name) }
  const plan = shorten(buildScenarioPlan(options.grader, scenario, 1001))
  const { report } = await replay(options, { task, scenario, seed: 1001, shrunk: false }, plan)
  const opening = report.explanation?.events[report.explanation.opensOn]
  assert(opening)
  return { opening, check: findLeadingCheck(report) }
}

it.for([
  ['2.4-forgot-call', 'large-set', 'idle-traffic', "type: 'mine'"],
  ['2.5-too-costly', 'load', 'message-cost', "type: 'gossip_sync'"],
] as const)('shows the send that took %s over budget, late in a run', async ([name, scenario, id, code]) => {
  const { opening, check } = await explain(name, scenario, (plan) => ({
    ...plan,
    operations: plan.operations.slice(0, 500),
    ...(scenario === 'load' && { until: 7000 }),
  }))
  expect(check?.id).toBe(id)
  expect(opening.eventId).toBeGreaterThan(6000)
  expect(opening.calls?.[0]).toMatchObject({ node: opening.node, at: opening.at })
  expect(findKeyLine(opening)?.text).toContain(code)
})

it.for([
  ['3.1-child-out-of-range', 'one-node', 'c <= ids.length'],
  ['4.4-context-nan', 'script-vv', 'Math.max(context[c], vc[c])'],
] as const)('shows the line that built the invalid reply of %s', async ([name, scenario, code]) => {
  const { opening } = await explain(name, scenario)
  expect(listEventLines(opening).find(({ text }) => text.includes(code))?.hasRun).toBe(true)
})

// Each round, a timer sends one "data", and the handler of "ping" sends two.
const source = `export default function (node) {
  let rounds = 0
  node.every(100, () => {
    node.send(node.peers[0], { type: 'data' })
    node.send(node.peers[0], { type: 'ping', padding: 'x'.repeat(++rounds % 5 ? 0 : 5000) })
  })
  node.on('ping', (_, { src }) => {
    for (const copy of [1, 2]) node.send(src, { type: 'data', copy })
  })
  node.on('data', () => {})
}`

async function runRounds() {
  const [trace] = await harness.run(source, createPlan({ nodes: ['n1', 'n2'], operations: [], until: 2000 }))
  assert(trace)
  return new Run(trace)
}

it.for([
  ['tally', { type: 'data', copy: 1 }],
  ['bytes', { type: 'ping', padding: 'x'.repeat(5000) }],
] as const)('cites a counted message from the costliest sender, by %s', async ([picture, body]) => {
  const run = await runRounds()
  const messages = run.messages({ since: 1050 })
  const steps = run.messages({ before: 1050 }).map((sent) => step.sent(sent))
  const counted = { noun: 'message', messages }
  const violation = fail({ reason: '', message: '', expected: 1, actual: 2, counted, steps })
  const cause = findCauseStep(citeCountedSend(run, violation, picture).steps)
  expect(messages.find(({ event }) => event.id === cause?.eventId)?.event.body).toEqual(body)
})

it('records a call that it skipped to as a whole recording does, but without variables', async () => {
  const { trace } = await runRounds()
  const bundle = await harness.bundle(source)
  const whole = await recordCode(harness.sandbox, bundle, trace)
  assert(whole.kind === 'recorded')
  const call = whole.calls.findLast(({ at, changes }) => at < 1500 && changes.length > 0)
  assert(call)
  const part = await recordCode(harness.sandbox, bundle, trace, { maxEvents: 10, mustInclude: call.at })
  assert(part.kind === 'recorded')
  expect(part.calls).toContainEqual({ ...call, changes: [] })
})
