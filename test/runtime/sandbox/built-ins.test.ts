import { describe, expect, it } from 'vitest'
import { explainUnsupportedEnd } from '../../../lib/runtime/program/unsupported.ts'
import { RealmPool } from '../../../lib/runtime/runner/realm-pool.ts'
import { RealmProgram } from '../../../lib/runtime/runner/realm-program.ts'
import { createMemoryRecorder } from '../../../lib/simulator/cluster/recorder.ts'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'
import { evaluateNewerExpressions, newerExpressions } from './newer-built-ins.ts'

const harness = await setUpHarness()
const plan = createPlan({ until: 1000 })
const toProgram = (code: string) => `export default async (node) => {\n${code}\n}`
const toStdioProgram = (code: string) => `process.stdin.on('data', () => {})\n${code}`
const run = async (code: string) => (await harness.run(toProgram(code), plan))[0]
const readLogs = async (code: string) => getLogs(await run(code))

it('gives a realm only the built-ins that are known to be deterministic', async () => {
  const { context, hiddenIntrinsics } = new RealmPool().acquire()
  // The first eight lead to the prototypes of the standard functions and iterators.
  const hidden = hiddenIntrinsics.slice(0, 8).map((object) => Object.getPrototypeOf(object))
  const paths = new Map<object, string>([[context, 'globalThis']])
  for (const object of hidden) paths.set(object, `%${object[Symbol.toStringTag]}%`)
  const visit = (value: object, path: string) => {
    if (Object(value) === value && !paths.has(value)) paths.set(value, path.replace('globalThis.', ''))
  }
  const lines: string[] = []
  for (const [object, path] of paths) {
    const keys = Reflect.ownKeys(object).sort((a, b) => (String(a) < String(b) ? -1 : 1))
    for (const key of keys)
      visit(Object.getOwnPropertyDescriptor(object, key)?.value, `${path}.${String(key)}`)
    visit(Object.getPrototypeOf(object), `${path}.__proto__`)
    const names = keys.map(String).filter((name) => !/^(length|name|prototype|constructor)$/.test(name))
    if (names.length > 0) lines.push(`${path}: ${names.join(' ')}\n`)
  }
  await expect(
    lines.sort().join(''),
    'If a new built-in exposes real time, randomness or the host, hide it in installGlobals. Otherwise, update the snapshot',
  ).toMatchFileSnapshot('built-ins.txt')
})

describe('newer built-ins', () => {
  const logAll = `for (const entry of Object.entries(${evaluateNewerExpressions})) console.error(JSON.stringify(entry))`

  it.each([
    ['a program', toProgram(logAll)],
    ['an imported file', "export { default } from './helper.js'"],
    ['a stdin/stdout node', toStdioProgram(logAll)],
  ])('work in %s, also in a reused realm', async (_, program) => {
    harness.write('helper.js', toProgram(logAll))
    const traces = await harness.run(program, plan, plan)
    const results = traces.map((trace) => Object.fromEntries(getLogs(trace).map((line) => JSON.parse(line))))
    expect(results).toEqual([newerExpressions, newerExpressions])
  })

  it("don't draw from the node's RNG", async () => {
    const draw = 'console.log(Math.random())'
    const draws = await readLogs(draw)
    expect(draws).toHaveLength(2)
    expect(await readLogs(`void ${evaluateNewerExpressions}; ${draw}`)).toEqual(draws)
  })

  it('leave the realm unmodified, so that nodes can share it', async () => {
    const program = new RealmProgram(await harness.bundle(toProgram(logAll)), new RealmPool())
    const recorder = createMemoryRecorder()
    program.run(plan, recorder)
    expect(recorder.events.some(({ kind }) => kind === 'log')).toBe(true)
    expect(program.hasModifiedRealm).toBe(false)
  })

  it.each([
    'Set.prototype.union',
    '[].values().map(String).__proto__',
    '[].values().map(String).next',
    'Iterator.from({}).__proto__',
    'Iterator.concat().next',
    'new DisposableStack().use',
    'setTimeout(() => {}).__proto__',
  ])("don't let nodes share state through %s", async (object) => {
    const logs = await readLogs(`console.log(${object}.shared); Reflect.set(${object}, 'shared', 1)`)
    expect(logs).toEqual(['undefined', 'undefined'])
  })

  it('explain an array in place of a Set to a program that catches the error', async () => {
    const [log] = await readLogs(
      'try { new Set().isSubsetOf([]) } catch (error) { console.log(error.message) }',
    )
    expect(log).toBe('isSubsetOf needs a Set, not an array. Pass `new Set(array)`')
  })

  it.each([
    ['new Set().union([1])', 11, 'TypeError: union needs a Set, not an array. Pass `new Set(array)`'],
    ['new Set().union()', 11, expect.stringMatching(/^TypeError: .* must be an object$/)],
    ['[].keys().map(1)', 11, expect.stringMatching(/^TypeError: .* is not a function$/)],
    ['Map.groupBy([1], () => { throw new Error("own") })', 32, 'Error: own'],
  ])("locate the error of %s in the learner's code", async (code, column, error) => {
    expect((await run(code))?.end).toMatchObject({ error, location: { file: 'program.ts', line: 2, column } })
  })

  it.each([
    ...['Temporal.Now', 'new Date().toTemporalInstant()', 'new WeakRef({})', 'new Intl.DateTimeFormat()'].map(
      toProgram,
    ),
    toStdioProgram('try { Temporal.Now.instant() } catch {}'),
  ])('are unsupported in %j', async (program) => {
    const [trace] = await harness.run(program, plan)
    expect(trace && explainUnsupportedEnd(trace.end)).toBeDefined()
  })

  it("don't hide an invalid regular expression that is built at run time", async () => {
    const trace = await run("new RegExp('(?<a>x)(?<a>y)').test('')")
    expect(trace?.end.kind === 'threw' && explainUnsupportedEnd(trace.end) === undefined).toBe(true)
  })
})

it.each(['setTimeout', 'setInterval', 'setImmediate'])('%s passes its timer as `this`', async (name) => {
  const logs = await readLogs(
    `const timer = ${name}(function () { console.log(this === timer); timer.close() })`,
  )
  expect(logs).toEqual(['true', 'true'])
})

describe('a 100 ms timer', () => {
  it.each([
    ['timer.unref().hasRef() && timer.close()', [100]],
    ['setTimeout(() => timer.refresh(), 50)', [150]],
    ['setTimeout(() => timer.refresh(), 200)', [100, 300]],
    ['clearTimeout(timer); timer.refresh()', []],
    ['const id = +timer; timer.refresh(); clearTimeout(id)', []],
    ['using disposed = timer', []],
  ])('after `%s` fires at %j', async (code, times) => {
    const logs = await readLogs(`if (node.id !== 'n1') return
      const timer = setTimeout(() => console.log(performance.now()), 100); ${code}`)
    expect(logs.map(Number)).toEqual(times)
  })
})
