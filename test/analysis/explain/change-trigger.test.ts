import { describe, expect, it } from 'vitest'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { renderExplanation } from '../../../lib/render/pictures/explanation/explanation.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import { toFailureDetails } from '../../../lib/report/failure-details.ts'
import type { CheckResult } from '../../../lib/report/report.ts'
import { applyRule, type Rule } from '../../../lib/rules/checks/finding.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { step } from '../../../lib/rules/checks/steps.ts'
import { checkReadsArePure } from '../../../lib/rules/checks/values/reads.ts'
import { checkNoPhantoms } from '../../../lib/rules/checks/values/set-workload.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import { expectSameAccount } from '../../examples/same-account.ts'
import { plainStyle } from '../../render/style.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { expectFailure } from '../../support/finding.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { broadcast, createPlan, simulateProgram, workload } from '../../support/run.ts'

const harness = await setUpHarness()
const noPhantoms: Rule = (run) => checkNoPhantoms(run, workload)
const keepsValues: Rule = (run) => checkReadsArePure(run)
const operations = [broadcast(100, 'n1', 1111)]

function findFailure(rule: Rule, run: Run) {
  const details = toFailureDetails(expectFailure(applyRule(rule, run)))
  return { id: 'reads', name: 'Reads', required: true, ...details } as CheckResult
}

/** Each event's time, and its arrow or its text. */
function listEvents(rule: Rule, run: Run) {
  const check = findFailure(rule, run)
  const explanation = explainFailure(check, run)
  expectSameAccount(createViewer(run.trace, check, { explanation }), explanation)
  return explanation.events.flatMap(({ at, arrow, text, changes }) => [
    `${at} ${arrow ? `${arrow.from}>${arrow.to} ${arrow.label.split(' ')[0]}` : text}`,
    ...changes.map((change) => change.text),
  ])
}

type Hook = (values: unknown[], node: Parameters<ProgramMain>[0]) => void

/** n1 pushes the client's value to n2, which it reaches at 110 ms. Each hook runs after the value is stored. */
function simulate(hooks: { onStart?: Hook; onWrite?: Hook; onPush?: Hook }) {
  const main: ProgramMain = (node) => {
    const values: unknown[] = []
    node.on('broadcast', ({ message }) => {
      values.push(message)
      node.send('n2', { type: 'push', message })
      hooks.onWrite?.(values, node)
      return { type: 'broadcast_ok' }
    })
    node.on('push', ({ message }) => {
      values.push(message)
      hooks.onPush?.(values, node)
    })
    node.on('clear', () => void values.splice(0))
    node.on('read', () => ({ type: 'read_ok', messages: values }))
    hooks.onStart?.(values, node)
  }
  return simulateProgram(main, { operations })
}

const storeZero: Hook = (values) => void values.push(0)
const storeZeroLater: Hook = (values, node) => void node.after(500, () => storeZero(values, node))

describe('without a recording', () => {
  it("draws the peer's message that stored a value", () => {
    expect(listEvents(noPhantoms, simulate({ onPush: storeZero }))).toEqual([
      '110 n1>n2 push',
      '110 n2 stored 0.',
    ])
  })

  it('draws the message that removed a value, and states the loss once', () => {
    const run = simulate({ onWrite: (_, node) => node.after(50, () => node.send('n2', { type: 'clear' })) })
    expect(listEvents(keepsValues, run)).toEqual([
      '110 n2 stored 1111.',
      '160 n1>n2 clear',
      '160 n2 no longer had 1111.',
    ])
  })

  it("has the client's request", () => {
    expect(listEvents(noPhantoms, simulate({ onWrite: storeZero }))).toEqual([
      '100 n1 received broadcast {"message":1111} from c1.',
      '100 n1 stored 0.',
    ])
  })

  it('has the timer, and not the message that set it', () => {
    expect(listEvents(noPhantoms, simulate({ onPush: storeZeroLater }))).toEqual([
      '610 A timer fired on n2.',
      '610 n2 stored 0.',
    ])
  })

  it("has the node's start", () => {
    expect(listEvents(noPhantoms, simulate({ onStart: storeZero }))).toEqual([
      '0 n1 started.',
      '0 n1 stored 0.',
    ])
  })

  it('draws the message that made the state unreadable, but adds nothing if it never was readable', () => {
    const storeNull: Hook = (values) => void values.push(null)
    expect(listEvents(keepsValues, simulate({ onPush: storeNull }))).toEqual([
      '110 n1>n2 push',
      "110 The workbench tried to read n2's state.",
    ])
    expect(listEvents(keepsValues, simulate({ onStart: storeNull }))).toHaveLength(1)
  })

  it("doesn't repeat a request or a message that the check cites", () => {
    const write = '100 c1 broadcast 1111 to n1.'
    expect(listEvents(noPhantoms, simulate({ onWrite: (values) => void values.push('1111') }))).toEqual([
      write,
      '100 n1 stored "1111".',
    ])
    expect(listEvents(noPhantoms, simulate({ onPush: (values) => void values.push(1111) }))).toEqual([
      write,
      '110 n1>n2 push',
      'stores 1111',
      '110 n2 listed 1111 again.',
    ])
  })

  it("doesn't claim to have seen a real process's timer", () => {
    const { trace } = simulate({ onPush: storeZeroLater })
    const events = trace.events.map((event) =>
      event.kind === 'learn' ? { ...event, observedAt: event.at } : event,
    )
    const polled = new Run({ ...trace, events })
    expect(listEvents(noPhantoms, polled)[0]).toMatch(/^610 A timer probably fired on n2/)
  })

  it('keeps the message in a view that has no room for the requests', () => {
    const run = simulate({ onPush: storeZero })
    const check = findFailure(noPhantoms, run)
    const requests = Array.from({ length: 30 }, () =>
      step.summary('request', run.events('send').slice(0, 1), 'A client wrote'),
    ).map((request) => ({ ...request, at: 110 }))
    const explanation = explainFailure({ ...check, steps: [...requests, ...(check.steps ?? [])] }, run)
    const screen = renderExplanation(explanation, plainStyle(80), { height: 20 }).join('\n')
    expect(screen).toMatch(/↑ \d+ requests/)
    expect(screen).toContain('push')
  })
})

it('gives the message the code of the change, and still opens on the change', async () => {
  const source = `export default function (node) {
    const seen = new Set()
    node.on('broadcast', ({ message }) => {
      node.send('n2', { type: 'push', values: [message] })
      return { type: 'broadcast_ok' }
    })
    node.on('push', ({ values }) => {
      for (const value in values) seen.add(Number(value))
    })
    node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  }`
  const [trace] = await harness.run(source, createPlan({ operations }))
  expect.assert(trace)
  const recording = await recordCode(harness.sandbox, await harness.bundle(source), trace, {
    auditsWrites: true,
  })
  expect.assert(recording.kind === 'recorded')
  const run = new Run(trace)
  const { events, opensOn } = explainFailure(findFailure(noPhantoms, run), run, { recording })
  expect(events.map(({ arrow, text }) => arrow?.from ?? text)).toEqual(['n1', 'n2 stored 0.'])
  expect(events.map(({ calls }) => calls?.[0]?.title)).toEqual(Array(2).fill('n2 handles push from n1'))
  expect(opensOn).toBe(1)
})
