import { assert, describe, expect, it } from 'vitest'
import { partition } from '#scenarios'
import { type Step, step } from '../../../../lib/grading/checks/steps.ts'
import type { CheckResult } from '../../../../lib/grading/report/report.ts'
import type { CodeStep } from '../../../../lib/runtime/program/code-recording.ts'
import { outlineSource } from '../../../../lib/runtime/recording/outline-source.ts'
import { timerLabel } from '../../../../lib/simulator/trace/event.ts'
import { buildCodeView, type RecordedCode } from '../../../../lib/ui/models/code/code-view.ts'
import { findReplySource, findUndoneChange } from '../../../../lib/ui/models/code/data-flow.ts'
import {
  findCanceledTimer,
  findIgnoredMessage,
  findWriteArrival,
} from '../../../../lib/ui/models/code/earlier-cause.ts'
import { getFollowedValue, removesValue } from '../../../../lib/ui/models/code/edits.ts'
import { getFinding } from '../../../../lib/ui/models/code/finding.ts'
import { findRefusal } from '../../../../lib/ui/models/code/finding-line.ts'
import { buildCodeHistory } from '../../../../lib/ui/models/code/history.ts'
import { listInputLines, rankLines } from '../../../../lib/ui/models/code/line-ranking.ts'
import { splitSources } from '../../../../lib/ui/models/code/mentions.ts'
import { openCode } from '../../../../lib/ui/models/code/opening.ts'
import { createViewer } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { describeSends } from '../../../../lib/ui/text/viewer/code-wording.ts'
import { simulateProgram } from '../../../support/run.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'
import { violatedReport } from '../../reports.ts'

/** n1 gets 42 at 100 ms, and passes it on to n2 at 300 ms. */
const { trace } = simulateProgram(
  (node) => {
    const seen: number[] = []
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
    node.on('relay', () => void seen.push(42))
    node.on('broadcast', () => {
      seen.push(42)
      node.after(200, () => node.send('n2', { type: 'relay', entries: { k: 42 } }))
      return { type: 'broadcast_ok', total: 7, other: 8 }
    })
  },
  { topology: line(2), operations: [broadcast(100, 'n1', 42)] },
)

function findMessage(type: string) {
  const sent = createViewer(trace, undefined).network.index.sent.find(({ event }) => event.body.type === type)
  assert(sent?.deliveries[0])
  return { send: sent.event, delivery: sent.deliveries[0] }
}

const request = findMessage('broadcast')
const reply = findMessage('broadcast_ok')
const relay = findMessage('relay')
const failed = violatedReport.checks.find(({ status }) => status === 'failed') as CheckResult
const explain = (steps: Step[], overrides: Partial<CheckResult> = {}) =>
  createViewer(trace, { ...failed, at: 600, steps, ...overrides })
const explainRequest = () =>
  explain([step.event(request.send, '', 42), step.missing(600, '', { node: 'n1', value: 42 })])
const run = (at: number, lines: number[], overrides: Partial<CodeStep> = {}): CodeStep => ({
  node: 'n1',
  at,
  activity: timerLabel,
  lines: lines.map((line) => ({ file: 'f', line, count: 1 })),
  sends: [],
  caught: [],
  changes: [],
  ...overrides,
})
const record = (source: string, ...steps: CodeStep[]): RecordedCode => ({
  kind: 'recorded',
  sources: { f: source },
  outlines: { f: outlineSource(source) },
  steps,
})
const setCount = (from: number, to: number) => ({
  changes: [{ path: ['count'], from: `${from}`, to: `${to}` }],
})

/** Makes 42 the value of a store's key. */
function explainWrite(key: string) {
  const viewer = explainRequest()
  assert(viewer.flow.value)
  const value = { ...viewer.flow.value, record: { key, value: 42 } }
  const propagation = { ...viewer.network.propagation, values: [value] }
  return { ...viewer, flow: { ...viewer.flow, value }, network: { ...viewer.network, propagation } }
}

describe('a wrong reply', () => {
  const source = 'reply({\n  total: count,\n})'
  const reader = run(100, [1], { sends: [{ eventId: reply.send.id }] })

  it.each([
    ['copies the variable', 7, 'total', 50],
    ['computes its answer', 6, 'total', undefined],
    ['is wrong in another field', 7, 'other', undefined],
    ['is wrong in an unknown field', 7, undefined, undefined],
  ])('is traced only to a variable that it repeats: %s', (_, count, replyField, at) => {
    const recording = record(source, run(20, [], setCount(0, 1)), run(50, [], setCount(1, count)), reader)
    expect(findReplySource(explain([], { replyField }), recording, reader)?.step.at).toBe(at)
  })

  it('stays on the node that a note blames', () => {
    const viewer = explain([step.event(reply.send, ''), step.cause(step.note(100, '', { node: 'n2' }))])
    expect(openCode(viewer, record(source, reader, run(100, [1], { node: 'n2', activity: '' }))).node).toBe(
      'n2',
    )
  })
})

it("finds the message that undid a request's change", () => {
  const reader = run(500, [1])
  const write = run(100, [], { ...setCount(0, 5), eventId: request.delivery.id })
  const find = (next: Partial<CodeStep>) =>
    findUndoneChange(explainRequest(), record('send(count)', write, run(310, [], next), reader), reader)
  expect(find({ ...setCount(5, 0), eventId: relay.delivery.id })?.step.at).toBe(310)
  expect(find({ ...setCount(5, 6), eventId: relay.delivery.id })).toBeUndefined()
  expect(find(setCount(5, 0))).toBeUndefined()
})

it('finds the message whose value went unrecorded before the state went wrong', () => {
  const failing = run(500, [], { changes: [{ path: ['live'], to: '42' }] })
  const end = { line: { file: 'f', line: 1 }, accuracy: 'complete' as const }
  const find = (stored: number) => {
    const handler = run(100, [], { ...setCount(0, stored), eventId: request.delivery.id, end })
    return findIgnoredMessage(explainRequest(), record('', run(0, []), handler, failing), failing)?.step.at
  }
  expect([find(41), find(42)]).toEqual([100, undefined])
})

it('finds where a write arrived, from the client or in a message with its key', () => {
  const recording = record(
    '',
    run(100, [], { eventId: request.delivery.id }),
    run(310, [], { node: 'n2', eventId: relay.delivery.id }),
  )
  const find = (node: string, key: string) =>
    findWriteArrival({ ...explainWrite(key), node }, recording)?.step.at
  expect([find('n1', 'k'), find('n2', 'k'), find('n2', 'other')]).toEqual([100, 310, undefined])
})

it.each([
  ['node.after(200, flush)', 1],
  ['queue.push(value)', 2],
])('places the wait of a late value after %s on line %i', (receipt, line) => {
  const sends = [{ eventId: relay.send.id, line: { file: 'f', line: 2 } }]
  const recording = record(
    `${receipt}\nsend()`,
    run(100, [1], { eventId: request.delivery.id }),
    run(300, [2], { sends }),
  )
  const viewer = explain([step.cause(step.event(relay.delivery, '', 42))], { at: 200 })
  expect(getFinding(viewer, recording)).toMatchObject({ kind: 'held', waitMs: 200, line: { line } })
})

describe('the lines of an event', () => {
  const source = `function pick() {
  const pool = list()
  pool.sort()
  return pool
}
function put() {
  if (count > 0) return
  count++
}
function round() {
  put(pick())
  send(count)
}
node.every(100, round)`
  const round = run(500, [11, 2, 3, 4, 7, 12])
  const recording = record(
    source,
    run(100, [8, 14], { ...setCount(0, 1), eventId: request.delivery.id }),
    round,
  )
  const view = buildCodeView(explainRequest(), recording)

  it('has its refusal at the return before the write', () => {
    const code = { sources: splitSources(recording), outlines: recording.outlines, steps: recording.steps }
    expect(findRefusal(code, round, 'count')?.line).toBe(7)
  })

  it("ranks decisions first, then other lines, the timer's setup, and helpers", () => {
    const ranked = new Set(
      rankLines(explainRequest(), view)
        .flat()
        .map(({ line }) => line),
    )
    expect([...ranked]).toEqual([11, 7, 10, 12, 6, 8, 14, 1, 2, 3, 4])
  })

  it('ranks the handler first if it assigned the wrong timestamp', () => {
    const comparison = { node: 'n1', subject: 'k', rows: [{ role: 'assigned' as const }] }
    const ranked = rankLines(explainRequest(), {
      ...view,
      finding: { kind: 'wrong-state', step: round, comparison },
    })
    expect([...new Set(ranked.flat().map(({ line }) => line))].slice(0, 3)).toEqual([11, 12, 7])
  })

  it('includes the last write to a variable that a condition read', () => {
    expect(listInputLines(view)).toMatchObject([{ line: 8 }])
  })
})

it('limits the history to the failing key, and gives repeated sends one row', () => {
  const store = (...path: string[]) => run(100, [], { changes: [{ path, to: 'Object' }] })
  const sends = [300, 400, 500].map((at) =>
    run(at, [1], { sends: [{ eventId: relay.send.id, line: { file: 'f', line: 1 } }] }),
  )
  const recording = record(
    'send(table)',
    store('table'),
    store('table', 'k'),
    store('table', 'x'),
    store('unused'),
    ...sends,
  )
  const viewer = explainWrite('k')
  expect(buildCodeHistory(viewer, buildCodeView(viewer, recording))).toMatchObject({
    key: 'k',
    current: 1,
    rows: [{ edit: { path: ['table', 'k'] } }, { kind: 'sends', count: 3, step: { at: 500 } }],
  })
})

it("doesn't call a message dropped while it's in flight", () => {
  const faults = [partition('halves', 101, 300, [{ from: ['n1'], to: ['n2'] }])]
  const viewer = createViewer(floodTrace(line(2), [broadcast(100, 'n1', 42)], { faults }), undefined)
  const sends = viewer.network.index.serverMessages.map(({ event }) => ({ eventId: event.id }))
  expect(describeSends(sends, { ...viewer, at: 100 })[0]).toContain('(dropped later)')
  expect(describeSends(sends, { ...viewer, at: 200 })[0]).toContain('(dropped)')
})

it("omits from a variable's history the sends of code that doesn't read its contents", () => {
  const sender = run(300, [2], { sends: [{ eventId: relay.send.id }] })
  const recording = record(
    'count = 42\nif (count.has(42)) send()',
    run(0, []),
    run(100, [1], setCount(0, 42)),
    sender,
  )
  const viewer = explainRequest()
  expect(buildCodeHistory(viewer, buildCodeView(viewer, recording))?.rows).toMatchObject([{ kind: 'edit' }])
})

it("finds the unrelated event that canceled a value's timer, unless the node sent the value anyway", () => {
  const setter = run(100, [], {
    eventId: request.delivery.id,
    timers: [{ kind: 'set', id: 1, delayMs: 900, line: { file: 'f', line: 1 } }],
  })
  const find = (at: number, sends: CodeStep['sends'] = []) => {
    const canceler = run(at, [], { sends, timers: [{ kind: 'canceled', id: 1 }] })
    return findCanceledTimer(explainRequest(), record('', setter, canceler))?.step.at
  }
  expect([find(400), find(200), find(300, [{ eventId: relay.send.id }])]).toEqual([400, undefined, undefined])
})

it("doesn't say that a value was removed when its entry only shrank", () => {
  expect(removesValue({ kind: 'removed', path: ['waiting', '42'], members: ['"n2"'], count: 1 }, '42')).toBe(
    false,
  )
  expect(removesValue({ kind: 'value', path: ['waiting', '42'], from: '[]' }, '42')).toBe(true)
})

it("doesn't look for a counter's total in the variables", () => {
  const viewer = explainRequest()
  const observe = {
    request: { type: 'read' },
    reply: 'read_ok',
    field: 'value',
    keys: ['value'],
    isSingle: true as const,
  }
  const network = { ...viewer.network, trace: { ...trace, plan: { ...trace.plan, observe } } }
  expect([getFollowedValue(viewer), getFollowedValue({ ...viewer, network })]).toEqual(['42', undefined])
})
