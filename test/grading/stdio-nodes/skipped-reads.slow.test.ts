import { describe, expect, it } from 'vitest'
import { evaluateRun, isRequiredFailure } from '../../../lib/grading/evaluate/evaluate.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { hasMissedChange } from '../../../lib/rules/checks/values/reads.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'

const harness = await setUpHarness()

function createNode(task: string, onInput: string, list = '[...values]') {
  const source = readProgram('stdio/deferred-merges.cjs')
    .replace("const task = '1.1'", `const task = '${task}'`)
    .replace('onInput(src, body) {}', `onInput(src, body) { ${onInput} }`)
    .replace('(src) => [...values]', `(src) => ${list}`)
  return { source, options: harness.createGradeOptions(task, source, 'node.cjs') }
}

async function replayOn(task: string, scenario: string, onInput: string, list?: string) {
  const options = await createNode(task, onInput, list).options
  return replay(options, { task, scenario, seed: 1001, shrunk: false })
}

const equalDelays = 'arm(log, 10); arm(apply, 10)'

it.each(['1.1-inbox-and-log.js', '1.1-mailbox-immediate.js'])('%s passes', async (name) => {
  const options = await harness.createGradeOptions('1.1', readProgram(`stdio/${name}`), name)
  expect((await grade(options)).report).toMatchObject({ verdict: 'passed', stars: 1 })
})

describe('a run in which n2 gets a value at 1010 ms, and another while the timers of our reads are pending', async () => {
  const { featuredRun } = await replayOn('1.1', 'line-of-5', 'apply()')
  const base = (featuredRun as Trace).plan

  /** n1 forwards each write, and a client reads n2. */
  async function runWith(onInput: string, secondAt: number, readAt: number, isolatesReads = true) {
    const plan: Plan = {
      ...base,
      latency: { kind: 'constant', ms: 10 },
      operations: [
        ...base.operations.filter(({ isSetup }) => isSetup),
        { at: 1000, client: 'c1', node: 'n1', body: { type: 'broadcast', message: 1 } },
        { at: secondAt - 10, client: 'c1', node: 'n1', body: { type: 'broadcast', message: 2 } },
        { at: readAt, client: 'c2', node: 'n2', body: { type: 'read' } },
      ],
      isolatesReads,
    }
    const { source, options } = createNode('1.1', onInput)
    const { grader } = await options
    const [trace] = await runBundle(harness.sandbox, await harness.bundle(source, 'node.cjs'), [plan])
    const run = new Run(trace as Trace)
    const protocol = evaluateRun(grader, run).findings.filter(({ check }) => check.id === 'protocol')
    expect(protocol).not.toEqual([])
    expect(run.requests('read')[0]?.reply?.body.messages).toEqual([1, 2])
    return {
      run,
      seenAt: run.replicas.learned(2).get('n2')?.at,
      failures: protocol.filter(isRequiredFailure),
    }
  }

  it.each([
    ['equal delays', equalDelays, 1025, 1035],
    ['equal delays, in the other order', 'arm(apply, 10); arm(log, 10)', 1025, 1035],
    [
      'a debounce beside a deadline',
      'clearTimeout(apply.timer); setTimeout(log, 8); apply.timer = setTimeout(apply, 10)',
      1025,
      1035,
    ],
    [
      'a debounce that cancels its old timer last',
      'const old = apply.timer; apply.timer = setTimeout(apply, 10); clearTimeout(old)',
      1025,
      1035,
    ],
    ['a chain of ticks and promises', 'arm(log, 10); arm(applyInTick, 10)', 1025, 1035],
    ['a timer that sets one of 5 ms', 'arm(log, 10); arm(stage, 10)', 1027, 1042],
    [
      'a later timer that another cancels',
      'arm(apply, 100); arm(cancelLog, 102); debounce(log, 104)',
      1150,
      1252,
    ],
  ])('shows it on time with %s', async (_, onInput, secondAt, seenAt) => {
    expect(await runWith(onInput, secondAt, 3000)).toMatchObject({ seenAt, failures: [] })
  })

  it("shows it before a client's read that comes between two timers with close delays", async () => {
    const result = await runWith('arm(apply, 100); arm(log, 105)', 1150, 1252)
    expect(result).toMatchObject({ seenAt: 1252, failures: [] })
  })

  it("doesn't blame the node for a skipped read without isolated reads either, but asks for them", async () => {
    const { run, ...result } = await runWith('arm(log, 10); arm(apply, 50)', 1085, 3000, false)
    expect(result).toEqual({ seenAt: 3000, failures: [] })
    expect(hasMissedChange(run)).toBe(true)
  })
})

it.each([
  ['1.1', 'ring-of-6', 'arm(log, 0); arm(apply, 0)'],
  ['1.1', 'ring-of-6', 'arm(log, 20 + 5 * Math.random()); arm(apply, 20 + 5 * Math.random())'],
  ['1.1', 'ring-of-6', 'debounce(log, 10); arm(apply, 10)'],
  ['2.4', 'partition', 'arm(apply, 100); arm(log, 105)'],
  ['4.1', 'fault-free', equalDelays],
  ['4.3', 'generated', equalDelays],
])('a correct node for %s passes %s with %s', async (task, scenario, onInput) => {
  expect((await replayOn(task, scenario, onInput)).report.verdict).toBe('passed')
})

it.each([
  ['read-omits-value', equalDelays, "[...values].slice(src === 'c0' ? 0 : 1)"],
  ['read-has-extra-value', equalDelays, "[...values, ...(src === 'c0' ? [] : [7])]"],
  // Our read right after the client's agrees with it, so only the repeat can tell.
  ['read-has-extra-value', "arm(log, 10); if (src !== 'c0' && body.type === 'read') apply()", undefined],
  ['value-missing', 'arm(log, 60_000); arm(apply, 60_000)', undefined],
  [
    'value-missing',
    `${equalDelays}; if (id === 'n3' && body.type === 'values') queueMicrotask(() => inbox.pop())`,
    undefined,
  ],
])('a buggy node fails only for %s with %s and the read %s', async (reason, onInput, list) => {
  const { report } = await replayOn('1.1', 'ring-of-6', onInput, list)
  expect(report.verdict).toBe('violated')
  expect(report.checks.flatMap((check) => check.reason ?? [])).toEqual([reason])
})
