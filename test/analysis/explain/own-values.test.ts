import { assert, describe, expect, it } from 'vitest'
import { CallIndex } from '../../../lib/analysis/explain/calls.ts'
import { findThrowSite } from '../../../lib/analysis/explain/throw-site.ts'
import { annotateCall } from '../../../lib/analysis/explain/wording.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import { getHandlerLabel } from '../../../lib/simulator/trace/event.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { broadcast, createPlan } from '../../support/run.ts'

const harness = await setUpHarness()

const inHandler = (snippet: string) => `export default function (node) {
  const limit = 100
  const n = new Set([1]), meta = new Map([[1, [2]]])
  node.on('read', () => ({ type: 'read_ok', messages: [...n] }))
  node.on('broadcast', () => {
    ${snippet}
  })
}`

async function record(program: string, stubs: string[] = []) {
  const bundle = await harness.bundle(program)
  const plan = createPlan({ nodes: ['n1'], operations: [broadcast(0, 'n1', 7)], until: 100 })
  const [trace] = await runBundle(harness.sandbox, bundle, [plan])
  assert(trace)
  const recording = await recordCode(harness.sandbox, bundle, trace, { auditsWrites: true, stubs })
  assert(recording.kind === 'recorded')
  const call = recording.calls.find(({ activity }) => activity === getHandlerLabel('broadcast'))
  assert(call)
  const calls = new CallIndex(new Run(trace), recording)
  return { end: trace.end, call, calls }
}

describe('a crash', () => {
  it.each([
    ['a Set and a Map', "node.send('n1', { type: 'g', n, meta })", ['n = Set {1}', 'meta = Map {1 => [2]}']],
    ['a local that shadows a variable', 'const n = [7]; n.has(7)', ['n = [7]']],
    [
      'the pass that threw',
      'for (const e of [0, 1]) { const m = [{}][e]; m.x++ }',
      ['e = 1', 'm = undefined'],
    ],
    ['the last pass of a long loop', 'for (let i = 0; i < 99; i++) Array(40 - i)', ['i = 41']],
    [
      'nothing from an earlier pass',
      'for (const e of [1, 0]) { if (e) { const a = e } const b = Array(e - 1).length }',
      ['e = 0'],
    ],
    ['no pass if the head of the loop threw', 'for (const [e] of [[1], [2], null]) String(e)', []],
    ['no pass if the loop went on', 'return Promise.all([-1, 1].map(async (e) => { Array(e) }))', []],
    ['no pass of an unawaited promise', '[-1, 1].forEach(async (e) => { Array(e) })', []],
    [
      'no values of a recursive call',
      'f(1) })\nfunction f(e) {\nif (e) f(0)\nArray(0 - e)\n}\nvoid (() => {',
      [],
    ],
    [
      'no values of a mutually recursive call',
      'f(1) })\nfunction f(e) {\nif (e) g()\nArray(0 - e)\n}\nfunction g() {\nf(0)\n}\nvoid (() => {',
      [],
    ],
  ])('shows %s', async (_, snippet, expected) => {
    const { end, call, calls } = await record(inHandler(snippet))
    expect(end.kind).toBe('threw')
    expect(annotateCall(call, calls).map(({ text }) => text)).toEqual(expected)
  })

  it('has the line that threw a string', async () => {
    const { calls } = await record(inHandler("if (n.size > 0) throw 'too many'"))
    expect(findThrowSite(calls)?.line?.line).toBe(6)
  })

  it.each([
    ['const { n } = { n: [] }; n.add(1)', ': n.add is'],
    ['const n = {}; n.n2()', ': n.n2 is'],
    ['const n = {}; for (const e of n);', ': n is'],
    ['const n = [n]', "'n'"],
    ['const n = [][0]; const { a } = n', "of 'n'"],
    ['const n2 = []; n2.add(1)', ': n2.add is'],
    ["const n = 'n2'; throw new TypeError(n + ' is down')", ': n2 is'],
  ])("has the learner's names in the error of `%s`", async (snippet, text) => {
    expect((await record(inHandler(snippet))).end).toMatchObject({ error: expect.stringContaining(text) })
  })
})

it("keeps the bundler's and the probe's names out of a caught error", async () => {
  const { call } = await record(
    inHandler('const n = []; try { n.has(1) } catch {} try { n.add(1) } catch {}'),
  )
  expect(call.caught.map(({ error }) => error.split(' ')[1])).toEqual(['n.has', '(...).add'])
})

it.each([
  ['limit) n', 'limit)\n n', false],
  ["'a b')", '"a b",);;', false],
  ['limit) n', 'limit); n', true],
  ['return ', 'return\n', true],
  ['a b', 'ab', true],
  ['100', '10', true],
])("tells whether changing %j to %j edits the stub's function", async (from, to, isEdited) => {
  const stub = inHandler("if (limit) n.add('a b')\nreturn { type: 'broadcast_ok' }")
  const { call, calls } = await record(stub.replace(from, to), [stub])
  expect(calls.source.listFunctions(call).map((code) => calls.source.isSupplied(code))).toEqual([!isEdited])
})
