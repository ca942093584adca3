import { describe, expect, it } from 'vitest'
import { CallIndex } from '../../../lib/analysis/explain/calls.ts'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import type { CheckResult } from '../../../lib/report/report.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { step } from '../../../lib/rules/checks/steps.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()

/** A client broadcasts 7 to n1 at 100 ms. The handler's statements are on lines 3, 4 and so on. */
async function record(declarations: string, statements: string[]) {
  const bundle = await harness.bundle(`export default function (node: any) { ${declarations}
  node.on('broadcast', ({ message }: any) => {
    ${statements.join(';\n')}
    return { type: 'broadcast_ok' }
  })
}`)
  const plan = createPlan({ operations: [broadcast(100, 'n1', 7)], until: 1000 })
  const [trace] = (await runBundle(harness.sandbox, bundle, [plan])) as [Trace]
  const recording = await recordCode(harness.sandbox, bundle, trace, { auditsWrites: true })
  if (recording.kind !== 'recorded') throw new Error(recording.reason)
  const run = new Run(trace)
  const calls = new CallIndex(run, recording)
  return { run, recording, edits: calls.callsOf('n1').flatMap((call) => calls.editsOf(call)) }
}

describe('an edit', () => {
  const unknown = undefined

  it.each([
    ['let a = 0, b = 0', ['a++', 'b = 2'], [3, 4]],
    ['const s = { a: 0, b: 0 }', ['const alias = s', 'alias.b = 1', "alias['a']++"], [5, 4]],
    ['const s = new Map([[1, 0]])', ['s.delete(1)', 's.set(message, 1)', 's.delete(9)'], [3, 4]],
    ['const s = new Map([[1, new Set()]])', ['s.get(2)?.add(1)', 's.get(1)?.add(message)'], [4]],
    ['const s = new Map()', ['s.getOrInsert(1, 0)', 's.getOrInsertComputed(2, String)'], [3, 4]],
    ['let s = new Set([1])', ['node.now()', 's = s.union(new Set([2]))'], [4]],
    ['let s = new Set([1])', ['node.now()', 's = new Set([2])'], [4, 4]],
    ['const s = [1, 2]', ['node.now()', 's.length = 0'], [4]],
    ['class C { #n = 0; add() { this.#n++ } }; const c = new C()', ['c.add(1)'], [1]],
    ['let a = 0', ['a = 1', 'a = Math.max(a, 0)'], [unknown]],
    ['const s = new Set()', ['s.add(1)', 's.add(2)'], [unknown]],
    ['const s = [1]', ['s.push(2)', 's.sort()'], [unknown]],
    ['let s = [1, 2]', ['s = []', 's.push(3)'], [unknown, unknown]],
    ['let s = [1, 2]', ['s.splice(0, 1)', 's = [...s]'], [unknown]],
    ['const s = { a: 0 }', ['s.a = 0', 'Object.assign(s, { a: 1 })'], [unknown]],
    ['let a = 0', ['a = 0', '[a] = [1]'], [unknown]],
  ])('has a line only if one line wrote there: `%s; %s`', async (declarations, statements, lines) => {
    const { edits } = await record(declarations, statements)
    expect(edits.map(({ line }) => line?.line)).toEqual(lines)
  })

  it.each([
    ['const s = [1, 2, 1]', 's.shift()', { kind: 'removed', path: ['s'], members: ['1'] }],
    ['const s = [0, 0]', 's.fill(4)', { kind: 'value', path: ['s'], from: '[0, 0]', to: '[4, 4]' }],
    ['const s = [0, 0]', 's[1] = 4', { kind: 'value', path: ['s'], from: '[0, 0]', to: '[0, 4]' }],
    [
      'const s = new Map()',
      "s.set('a', { log: [7] })",
      { kind: 'value', path: ['s', 'a'], to: '{log: [7]}' },
    ],
    ['let s: any = { a: 1 }', 's = null', { kind: 'value', path: ['s'], from: '{a: 1}', to: 'null' }],
    [
      'const s = Array(2500).fill(0)',
      's.push(1)',
      { kind: 'value', path: ['s'], from: 'Array(2500)', to: 'Array(2501)' },
    ],
  ])('describes `%s; %s`', async (declarations, statement, edit) => {
    const { edits } = await record(declarations, [statement])
    expect(edits.map(({ line, ...rest }) => rest)).toEqual([edit])
  })
})

describe("an explanation's variable changes", () => {
  /** For a failure in which n1 should have sent 7 to n2 by 500 ms. */
  async function select(declarations: string, statements: string[]) {
    const { run, recording } = await record(declarations, statements)
    const check: CheckResult = {
      id: '',
      name: '',
      status: 'failed',
      required: true,
      message: '',
      at: 500,
      value: 7,
      steps: [
        ...run.requests().map((request) => step.requested(request, 7)),
        step.neverSent(100, 'n1', 'n2', 7),
      ],
    }
    return explainFailure(check, run, { recording }).events.flatMap(({ changes }) => changes)
  }

  it('have what a node believes about its peer, and not its counters or the stored value', async () => {
    const changes = await select('let count = 0; const seen = new Set(), has = { n2: new Set() }', [
      'count++',
      'seen.add(message)',
      'has.n2.add(message)',
    ])
    expect(changes).toEqual([{ node: 'n1', text: 'has.n2 = Set {7}', isVariable: true }])
  })

  it('end at the failure', async () => {
    expect(await select('const acked = { n2: 0 }', ['setTimeout(() => acked.n2++, 600)'])).toEqual([])
  })
})

describe('an executed line', () => {
  async function recordLine(statement: string) {
    const { recording } = await record('const s = [1, 2, 3]', [statement])
    return recording.calls.flatMap(({ lines }) => lines).find(({ line }) => line === 3)
  }

  it("doesn't count the calls of its callback", async () => {
    expect((await recordLine('s.map((n) => n + 1)'))?.count).toBe(1)
    expect((await recordLine('for (const n of s) node.log(n)'))?.count).toBe(3)
  })

  it('ran only in part if an operator skipped a call', async () => {
    expect((await recordLine('s.pop() || s.push(1)'))?.statements).toContainEqual({
      column: 15,
      hasStarted: false,
      isOperand: true,
    })
    expect((await recordLine('s.pop() && s.push(1)'))?.statements).toBeUndefined()
  })
})
