import { Console } from 'node:console'
import { createHash } from 'node:crypto'
import { Writable } from 'node:stream'
import { describe, expect, it } from 'vitest'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

/** Runs `code` on n1. It starts on line 2 of program.ts. */
async function run(code: string, imports = '', plan: Plan = createPlan()) {
  const [trace] = await harness.run(
    `${imports}; export default function (node: any) { node.on('read', () => ({ type: 'read_ok', messages: [] })); if (node.id !== 'n1') return\n${code}\n}`,
    plan,
  )
  return trace
}

/** Runs `code` with Node's own console, and returns the text of each call. */
function runInNode(code: string): string[] {
  const logs: string[] = []
  const stream = new Writable({
    write(chunk, _encoding, done) {
      logs.push(String(chunk).replace(/\n$/, ''))
      done()
    },
  })
  new Function('console', code)(new Console(stream))
  return logs
}

const argumentLists = String.raw`
  'text', 1, true, null, undefined
  -0, NaN, -Infinity, 1e21
  10n, Symbol('s')
  '100%', 'sure'
  '%s has %d of %i, %f%%', 'n1', '7', 8.9, '1.5'
  '%j and %O %c', { a: [1] }, new Set([1]), 'color: red', 'extra'
  '%o', [1, { a: 2 }]
  '%s %s', { a: { b: 1 } }
  new Set([1, 2])
  new Set()
  new Map([['a', 1], [{ id: 2 }, new Set(['x'])]])
  new Map(Array.from({ length: 30 }, (_, i) => ['n' + i, i]))
  new WeakSet(), new WeakMap()
  [], {}
  [1, 'two', [3, [4, [5, [6]]]]]
  Array.from({ length: 150 }, (_, i) => i * 7)
  [1, , , 4], new Array(5)
  Object.assign([1], { extra: true })
  { a: { b: { c: { d: 1 } } } }
  { 'needs-quotes': 1, 2: 'two', plain: "it's" }
  { text: 'line\nbreak', long: 'x'.repeat(100) }
  { type: 'gossip', values: [1, 2, 3], clock: { n1: 4, n2: 7 }, peers: ['n2', 'n3', 'n4'], round: 12 }
  { get a() { return 1 }, set b(x) {}, get c() { throw 1 }, set c(x) {} }
  { toJSON() { return 1 } }
  { href: 'https://example.com' }
  Object.create(null), Object.assign(Object.create(null), { a: 1 })
  Object.defineProperty({ shown: 1 }, 'hidden', { value: 2 })
  Object.freeze({ a: 1 })
  ((o) => { o.self = o; return o })({ name: 'loop' })
  ((m) => m.set('me', [m]))(new Map())
  ((shared) => [shared, shared])({ a: 1 })
  new (class Counter { count = 1; #secret = 2 })()
  new (class Seen extends Set {})([1])
  new (class Tagged { get [Symbol.toStringTag]() { return 'tag' } })()
  class Base {}, class Child extends Map {}
  function named() {}, () => {}, async function wait() {}, function* items() {}
  Object.assign(function handler() {}, { calls: 2 })
  { [Symbol.for('nodejs.util.inspect.custom')]: (depth) => 'custom ' + depth }
  new Date(0), new Date(NaN)
  /a+b/gi
  new Number(1), new String('s'), new Boolean(false)
  new Uint8Array([1, 2, 3]), new Float64Array(2), new BigInt64Array(1)
  (function* () {})()
  Object.assign(new TypeError('bad'), { stack: 'TypeError: bad', code: 11 })
  [Object.assign(new Error('outer', { cause: 'inner' }), { stack: 'Error: outer' })]
  ['日本語', '🙂', '\u001b']`
  .trim()
  .split(/\n +/)

const otherCalls = `
  console.log()
  console.info([1]); console.debug([2]); console.warn([3]); console.error([4])
  console.dir({ a: { b: { c: { d: 1 } } } }, { depth: null }); console.dir('text')
  console.assert(true, 'no'); console.assert(false); console.assert(0, 'got %d', 3)
  console.group('a', 1); console.group(); console.log('x\\ny'); console.groupEnd(); console.log([]); console.groupEnd()
  console.groupEnd(); console.count(); console.count('x'); console.count(); console.countReset(); console.count()
  console.table([{ a: 1, b: 'x' }, { a: 22, c: [1, 2, 3, 4] }, 5])
  console.table({ n1: { up: true, peer: { a: 1, b: 2, c: 3 } }, n2: { up: '日本' } })
  console.table([{ a: 1, b: 2 }], ['b', 'z'])
  console.table([[1, 2], [3]]); console.table([]); console.table('text')
  console.table(new Map([['a', { v: 1 }]])); console.table(new Set([1, 'b']))`

describe('console', () => {
  it.each([
    [
      `${argumentLists.length} argument lists`,
      argumentLists.map((args) => `console.log(${args})`).join('\n'),
    ],
    ['its other methods', otherCalls],
  ])('matches Node for %s', async (_, code) => {
    expect(getLogs(await run(code))).toEqual(runInNode(code))
  })

  // Node.js prints "Proxy({ a: 1 })", but only V8 can tell a proxy from its target.
  it('prints a proxy as its target', async () => {
    expect(getLogs(await run('console.log(new Proxy({ a: 1 }, {}))'))).toEqual(['{ a: 1 }'])
  })

  it('records the node, time and line of each call, including in imported files', async () => {
    harness.write('helper.ts', '\n\n\n\nexport const report = () => console.table([1])')
    const trace = await run(
      'node.log(new Set([1]))\nsetTimeout(report, 20)',
      "import { report } from './helper.ts'",
    )
    expect(trace?.events.filter(({ kind }) => kind === 'log')).toMatchObject([
      { node: 'n1', at: 0, text: 'Set(1) { 1 }', location: { file: 'program.ts', line: 2 } },
      { node: 'n1', at: 20, location: { file: 'helper.ts', line: 5 } },
    ])
  })

  it('records the line in a program that reads stdin', async () => {
    const [trace] = await harness.run(
      "process.stdin.on('data', () => {})\nconsole.error(new Set([1]))",
      createPlan(),
    )
    expect(trace?.events.find(({ kind }) => kind === 'log')).toMatchObject({
      text: 'Set(1) { 1 }',
      location: { file: 'program.ts', line: 2 },
    })
  })

  it("shows only the learner's frames in stack traces", async () => {
    const code = `function merge() {
console.log(Object.assign(new Error('broken'), { code: 1 }))
console.trace('here')
}
setTimeout(merge, 1)`
    expect(getLogs(await run(code))).toEqual([
      'Error: broken\n    at merge (program.ts:3:27) {\n  code: 1\n}',
      'Trace: here\n    at merge (program.ts:4:9)',
    ])
  })

  it('measures simulated time', async () => {
    const code = "console.time('sync'); setTimeout(() => console.timeEnd('sync'), 250)"
    expect(getLogs(await run(code))).toEqual(['sync: 250ms'])
  })

  it("doesn't misreport iterators as empty or promises as pending", async () => {
    expect(getLogs(await run('console.log(new Map([[1, 2]]).keys(), Promise.resolve(1))'))).toEqual([
      '[Map Iterator] { <items unknown> } Promise { <state unknown> }',
    ])
  })

  it('prints a node error under its public name', async () => {
    expect(getLogs(await run("console.log(node.error(20, 'absent'))"))[0]).toMatch(/^\[?NodeError: absent/)
  })

  it('survives a value that throws when it is printed', async () => {
    const code = "console.log('%s', { toString() { throw 1 } }); console.log('next')"
    expect(getLogs(await run(code))).toEqual(['(unprintable value)', 'next'])
  })

  it("doesn't run pending microtasks when it loads the inspector", async () => {
    const code = "queueMicrotask(() => console.log('last')); console.log({}); console.log('second')"
    expect(getLogs(await run(code))).toEqual(['{}', 'second', 'last'])
  })

  it('skips formatting once the run has stopped keeping logs', async () => {
    const code = `let calls = 0
for (let i = 0; i < 5; i++) console.log('%s', { toString: () => ++calls })
throw new Error(String(calls))`
    const trace = await run(code, '', createPlan({ caps: { logLines: 2 } }))
    expect(trace?.end).toMatchObject({ error: 'Error: 2' })
  })

  it('gives a custom inspect function no host object, and no state from an earlier run', async () => {
    const code = `console.log({ [Symbol.for('nodejs.util.inspect.custom')](_: any, options: any, inspect: any) {
  inspect.runs = (inspect.runs ?? 0) + 1
  return [options, options.stylize, inspect].map((value) => value instanceof Object) + ' ' + inspect.runs
} })`
    for (const _ of [1, 2]) expect(getLogs(await run(code))).toEqual(['true,true,true 1'])
  })
})

describe('imports', () => {
  it("provide Node's createHash", async () => {
    const code = `const hash = () => createHash('sha256').update('key')
console.log(hash().digest('hex'), hash().digest().readUInt32BE(4), hash().digest().readBigUInt64BE())`
    const digest = createHash('sha256').update('key').digest()
    expect(getLogs(await run(code, "import { createHash } from 'node:crypto'"))).toEqual([
      `${digest.toString('hex')} ${digest.readUInt32BE(4)} ${digest.readBigUInt64BE()}n`,
    ])
  })

  it('can find the global object the way lodash does', async () => {
    harness.write(
      'root.cjs',
      "module.exports = (typeof global == 'object' && global.Object === Object && global) || Function('return this')()",
    )
    expect(getLogs(await run('console.log(root === globalThis)', "import root from './root.cjs'"))).toEqual([
      'true',
    ])
  })

  it('get an explanation if they evaluate a string', async () => {
    const { report } = await harness.grade("export default () => new Function('return 1')")
    expect(report.fatalError).toContain("(`eval` or `new Function`) isn't available in the sandbox")
  })
})

// Node's formats are from `formatTime` in its lib/internal/util/debuglog.js.
it('prints a long duration in minutes and hours, and warns about a misused label', async () => {
  const code = `console.time('a'); console.time('a'); console.countReset('b')
    for (const ms of [65_000, 3_665_500]) setTimeout(() => console.timeLog('a'), ms)`
  expect(getLogs(await run(code, '', createPlan({ until: 3_700_000 })))).toEqual([
    "Warning: Label 'a' already exists",
    "Warning: Count for 'b' does not exist",
    'a: 1:05.000 (m:ss.mmm)',
    'a: 1:01:05.500 (h:mm:ss.mmm)',
  ])
})
