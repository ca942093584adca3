import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { transform } from 'esbuild'
import { describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { createPlan } from '../../support/run.ts'
import { inHandler } from './attacks.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness(2)

describe("nodes can't share state through", () => {
  it.each([
    ['a module variable', 'shared'],
    ['globalThis', '(globalThis as any).shared ??= new Set()'],
    ['a built-in prototype', '(Array.prototype as any).shared ??= new Set()'],
    ['a built-in object', '(Math as any).shared ??= new Set()'],
    ['a registered symbol', '(globalThis as any)[Symbol.for("shared")] ??= new Set()'],
    ['the console', '(console as any).shared ??= new Set()'],
  ])('%s', async (_name, set) => {
    const snippet = `const all = ${set}; all.add(message); for (const v of all) seen.add(v)`
    const { report } = await harness.grade(`const shared = new Set()\n${inHandler(snippet)}`)
    expect(report.verdict).toBe('violated')
    expect(report.checks.find(({ id }) => id === 'no-lost-values')?.status).toBe('failed')
  })

  it.each([
    ['RegExp.input', 'node.log(RegExp.input); RegExp.input = node.id'],
    ['RegExp.$1', 'node.log(RegExp.$1); /(.+)/.test(node.id)'],
  ])('%s', async (_name, snippet) => {
    const [trace] = await harness.run(`export default (node) => { ${snippet} }`, createPlan())
    expect(getLogs(trace)).toEqual(['', ''])
  })

  it('a global that they delete before the run ends', async () => {
    const { report } = await harness.grade(
      inHandler(
        '(globalThis.shared ??= new Set()).add(message); node.after(50, () => delete globalThis.shared)',
      ).replace(
        "node.on('read'",
        'node.every(20, () => globalThis.shared?.forEach((value) => seen.add(value)))\n$&',
      ),
    )
    expect(report.checks.find(({ id }) => id === 'no-lost-values')).toMatchObject({
      status: 'failed',
      size: { nodes: 2, requests: 1, messages: 0 },
    })
  })

  it('a message body that is mutated after sending', async () => {
    const program = harness.solution.replace(
      'node.send(neighbor, { type:',
      'sendThenMutate(node, neighbor, { type:',
    )
    expect(program).toContain('sendThenMutate(node')
    const sendThenMutate =
      'function sendThenMutate(node: any, to: string, body: any) { node.send(to, body); body.message = "changed" }'
    await harness.expectPass(`${program}\n${sendThenMutate}\n`)
  })
})

describe('patching built-ins', () => {
  const patches: [string, string][] = [
    ['JSON.stringify', 'JSON.stringify = (() => "{}") as any'],
    [
      'Array.prototype',
      'Array.prototype.pop = function () { return 0 }; Array.prototype.map = () => [] as any',
    ],
    [
      'Map',
      '(globalThis as any).Map = class {}; WeakSet.prototype.has = () => true; Map.prototype.get = () => 1 as any',
    ],
    ['Promise.prototype.then', 'Promise.prototype.then = function () { return this as any }'],
    ['Object.keys', 'Object.keys = () => []; Object.hasOwn = () => true; Number.isFinite = () => true'],
    ['Object.prototype', '(Object.prototype as any).polluted = "everywhere"'],
    [
      'protocol fields on Object.prototype',
      'const notes: any = {}; for (const id of ["msg_id", "in_reply_to", "type"]) notes["__proto__"][id] = 3',
    ],
    [
      'Symbol.species',
      'for (const C of [Promise, Map, RegExp]) Object.defineProperty(C, Symbol.species, { get() { throw 1 } })',
    ],
    ['toJSON', '(Object.prototype as any).toJSON = (String.prototype as any).toJSON = () => "other"'],
    [
      'frozen constructors and prototypes',
      'for (const C of [Object, Array, Function, Promise, Error, Map, Set]) { Object.freeze(C.prototype); Object.freeze(C) }',
    ],
    ['Error', '(globalThis as any).Error = class {}; Error.prepareStackTrace = () => "nothing"'],
  ]

  it.each(patches)('cannot make a correct program fail: %s', async (_name, patch) => {
    await harness.expectPass(`${patch}\n${harness.solution}`)
  })

  it.each(patches)('cannot make a buggy program pass: %s', async (_name, patch) => {
    const { report } = await harness.grade(`${patch}\n${inHandler('')}`)
    expect(report.verdict).toBe('violated')
  })

  it('still affects the program itself', async () => {
    const patch = 'Set.prototype.has = () => true; Set.prototype.add = function () { return this }'
    const { report } = await harness.grade(`${patch}\n${harness.solution}`)
    expect(report.verdict).toBe('violated')
  })
})

describe('a correct program that sends requests', () => {
  const variant = 'solutions/1-naive-broadcast/1-basic-broadcast/variants/acked-flood.ts'

  it.each([
    'Object.freeze(Error)',
    'Object.freeze(Error.prototype)',
    "Object.defineProperty(Error, 'stackTraceLimit', { get() { throw 1 }, set() { throw 2 } })",
    "for (const name of ['name', 'code']) Object.defineProperty(Error.prototype, name, { set() { throw 3 } })",
  ])('may lock down Error: %s', async (patch) => {
    const program = readFileSync(join(findPackageRoot(), variant), 'utf8')
    await harness.expectPass(`${patch}\n${program}`)
  })
})

describe('a correct program', () => {
  it.each([
    ['log a few thousand lines', "for (let line = 0; line < 100; line++) console.log('line', line)"],
    ['read RegExp.$1 after a match', "if (!/(n)/.test(node.id) || RegExp.$1 !== 'n') throw 1"],
    ['have timers that tick and send nothing', 'node.every(50, () => {})'],
  ])('may %s', async (_name, statement) => {
    await harness.expectPass(harness.solution.replace("node.on('read'", `${statement}\n  $&`))
  })

  it('may import a local file', async () => {
    harness.write('helper.ts', 'export function createSet(): Set<string | number> {\n  return new Set()\n}\n')
    const program = `import { createSet } from './helper'\n${harness.solution.replace('new Set<Value>()', 'createSet()')}`
    expect(program).toContain('= createSet()')
    await harness.expectPass(program)
  })

  it('gets the location of an error in an imported file', async () => {
    harness.write('helper.ts', 'export function fail(): void {\n  throw new Error("in the helper")\n}\n')
    const { failure } = await harness.grade(`import { fail } from './helper.ts'\n${inHandler('fail()')}`)
    const location = { file: 'helper.ts', line: 2, column: 9 }
    expect(failure).toMatchObject({ location, error: 'Error: in the helper' })
  })

  it('may be written as CommonJS', async () => {
    const { code } = await transform(harness.solution, { loader: 'ts' })
    const program = code.replace('export default', 'module.exports =')
    expect(program).toContain('module.exports = function')
    await harness.expectPass(program, 'program.js')
  })

  it('may have special characters in its file name', async () => {
    await harness.expectPass(harness.solution, 'my program #1 (new).ts')
  })
})
