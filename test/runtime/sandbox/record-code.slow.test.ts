import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { CallIndex } from '../../../lib/analysis/explain/calls.ts'
import { listSkippedRanges } from '../../../lib/analysis/explain/source-index.ts'
import type { Verdict } from '../../../lib/report/report.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import type { ScriptBundle } from '../../../lib/runtime/program/bundle.ts'
import type { RecordedCall } from '../../../lib/runtime/program/code-recording.ts'
import { probeName } from '../../../lib/runtime/program/probe-api.ts'
import { instrument } from '../../../lib/runtime/recording/instrument.ts'
import { outlineSource } from '../../../lib/runtime/recording/outline-source.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import { getHandlerLabel, timerLabel } from '../../../lib/simulator/trace/event.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { broadcast, createPlan, request } from '../../support/run.ts'
import { attacksByVerdict, inHandler } from './attacks.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()
const createOneNodePlan = (overrides: Partial<Plan> = {}) =>
  createPlan({ nodes: ['n1'], operations: [broadcast(0, 'n1', 7)], until: 100, ...overrides })

async function record(program: string, overrides: Partial<Plan> = {}, options = {}) {
  const bundle = await harness.bundle(program)
  const [trace] = (await runBundle(harness.sandbox, bundle, [createOneNodePlan(overrides)])) as [Trace]
  const recording = await recordCode(harness.sandbox, bundle, trace, options)
  if (recording.kind !== 'recorded') throw new Error(recording.reason)
  const handled = recording.calls.find(
    ({ activity }) => activity === getHandlerLabel('broadcast'),
  ) as RecordedCall
  return { ...recording, trace, handled }
}

const listLines = ({ lines }: RecordedCall) => lines.map(({ line }) => line)
const listSendLines = ({ sends }: RecordedCall) => sends.map(({ line }) => line?.line)

describe('lines', () => {
  it("are counted in order of execution, without the observer's reads", async () => {
    const { handled, trace } = await record(
      inHandler('for (const peer of [1, 2, 3])\n seen.has(peer)\n if (message < 0)\n seen.clear()'),
    )
    expect(handled.lines.map(({ line, count }) => [line, count])).toEqual([
      [6, 1],
      [7, 1],
      [8, 3],
      [9, 1],
      [11, 1],
    ])
    expect(trace.events[handled.eventId ?? -1]).toMatchObject({ kind: 'deliver', dest: 'n1' })
  })

  it.each([
    ['for (const peer of [1]) seen.has(peer)', 1],
    ['for (const peer of [1, 2, 3]) { seen.has(peer); seen.has(0) }', 3],
    ['if ([1].some((peer) => peer < 0)) return', 1],
  ])('count the most frequent statement of `%s`', async (snippet, count) => {
    const { handled } = await record(inHandler(snippet))
    expect(handled.lines.filter(({ line }) => line === 7)).toMatchObject([{ count }])
  })

  it.each([
    '// A comment',
    "import type { Node } from 'gossip-workbench'",
    "import { createHash } from 'node:crypto'",
  ])('leave out `%s` at startup', async (first) => {
    const { calls } = await record(`${first}\n${inHandler('if (message < 0) createHash("md5")')}`)
    expect(listLines(calls[0] as RecordedCall)).toEqual([3, 4, 5, 6])
  })

  it.each([
    ['if (message < 0) return', ['return']],
    ['if (message > 0) seen.has(1)', []],
    ['if (message < 0) { seen.has(1) } else seen.has(2)', ['seen.has(1)']],
    ['if (message > 0) return; seen.has(1)', ['seen.has(1)']],
    ['seen.has(1); node.after(1, () => seen.has(2))', ['seen.has(1);']],
    [
      'void (async () => { await new Promise((go) => node.after(1, go)); seen.has(2) })()',
      ['node.after(1, go)'],
    ],
  ])('know which statements of `%s` were skipped when it last ran', async (snippet, expected) => {
    const program = inHandler(snippet)
    const { calls } = await record(program)
    const call = calls.findLast(({ lines }) => lines.some(({ line }) => line === 7))
    const ran = call?.lines.find(({ line }) => line === 7)
    const ranges = call && ran && listSkippedRanges(ran, call, { [ran.file]: outlineSource(program) })
    expect(ranges?.map(({ from, to }) => program.split('\n')[6]?.slice(from, to))).toEqual(expected)
  })

  it('include an `else if` only if its condition ran', async () => {
    const chain =
      'if (message < 0) seen.has(1)\nelse if (message < 1) seen.has(2)\nelse if (message) seen.has(3)\nelse if (seen.size) seen.has(4)'
    expect(listLines((await record(inHandler(chain))).handled)).toEqual([6, 7, 8, 9, 11])
  })

  it('include imported files', async () => {
    const helper =
      'export const calls: number[] = []\nexport function note(n: number) {\n  calls.push(n)\n}\n'
    harness.write('helper.ts', helper)
    const { handled, sources } = await record(`import { note } from './helper.ts'; ${inHandler('note(1)')}`)
    const inHelper = handled.lines.filter(({ file }) => path.basename(file) === 'helper.ts')
    expect(inHelper.map(({ file, line }) => [sources[file], line])).toEqual([[helper, 3]])
    expect(handled.changes).toContainEqual({ path: ['calls', '0'], to: '1' })
  })

  it('show no bundler code for a `using` declaration', async () => {
    const { handled } = await record(
      inHandler('using timer = setTimeout(() => {}, 1)\nthrow new Error("no")'),
    )
    expect(listLines(handled)).toEqual([6, 7, 8])
    expect(JSON.stringify(handled)).not.toContain('_stack')
  })

  it('include a top-level `using` declaration of a stdin/stdout node', async () => {
    const { calls } = await record('process.stdin.resume()\nusing timer = setTimeout(() => {}, 1)')
    expect(listLines(calls[0] as RecordedCall)).toContain(2)
  })

  it('end at the throw of a run that threw', async () => {
    const { handled, calls } = await record(inHandler('throw new Error("no")'))
    expect(calls.at(-1)).toBe(handled)
    expect(listLines(handled)).toEqual([6, 7])
    expect(handled.changes).toContainEqual({ path: ['seen', '7'], to: '7' })
  })

  it('are recorded for timers, whether or not the trace has their event', async () => {
    const { calls, trace } = await record(
      inHandler('node.after(1, () => 0)\nnode.after(2, () => seen.add(8))'),
    )
    const ticks = calls.filter(({ activity }) => activity === timerLabel)
    expect(ticks.map(listLines)).toEqual([[7], [8]])
    expect(ticks.map(({ eventId = -1 }) => trace.events[eventId]?.kind)).toEqual([undefined, 'timer'])
  })
})

describe('sends', () => {
  it('have the line of the call or return, even if other code runs in between', async () => {
    const { handled } = await record(`const build = () => ({ type: 'x' })
      export default function (node: any) {
        node.on('broadcast', async () => {
          node.send('c9', build())
          Promise.resolve().then(() => ({ type: 'other' }))
          return { type: 'broadcast_ok' }
        })
      }`)
    expect(listSendLines(handled)).toEqual([4, 6])
  })

  it("have the line of a thrown error, and none for the runtime's own reply", async () => {
    const operations = [broadcast(0, 'n1', 7), request(1, 'n1', 'unknown')]
    const { calls } = await record(inHandler('throw node.error(11)'), { operations })
    expect(calls.flatMap(listSendLines)).toEqual([7, undefined])
  })

  it('are recorded for a program that reads stdin', async () => {
    const { handled, sources } = await record(`import readline from 'node:readline'
      let count = 0
      readline.createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line)
        if (body.type === 'broadcast') count++
        const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, messages: [] }
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }))
      })`)
    expect(listSendLines(handled)).toEqual([7])
    expect(handled.changes).toEqual([{ path: ['count'], from: '0', to: '1' }])
    expect(Object.keys(sources).map((file) => path.basename(file))).toEqual(['program.ts'])
  })
})

describe('variables', () => {
  it('report additions, updates and removals, including private fields', async () => {
    const { handled } = await record(`class Server {
        #pending = new Map<unknown, unknown>([[1, { tries: 0 }], ['1', [true]]])
        constructor(node: any) {
          node.on('broadcast', () => { (this.#pending.get(1) as any).tries++; this.#pending.delete('1') })
        }
      }
      export default (node: any) => { new Server(node) }`)
    expect(handled.changes).toEqual([
      { path: ['Server', '#pending'], from: 'Map(2)', to: 'Map(1)' },
      { path: ['Server', '#pending', '1', 'tries'], from: '0', to: '1' },
      { path: ['Server', '#pending', '"1"', '0'], from: 'true' },
      { path: ['Server', '#pending', '"1"'], from: 'Array(1)' },
    ])
  })

  it('are removed by a restart', async () => {
    const { calls } = await record(inHandler(''), {
      faults: [{ kind: 'crash', node: 'n1', at: 5, restartAt: 9 }],
    })
    expect(calls.at(-1)?.changes).toEqual([
      { path: ['seen', '7'], from: '7' },
      { path: ['seen'], from: 'Set(1)' },
      { path: ['seen'], to: 'Set(0)' },
    ])
  })

  it("are read without running the program's code", async () => {
    const { handled } = await record(
      inHandler(`const spy = () => node.log('ran')
        const traps = new Proxy({}, { get: spy })
        const cycle: any = { get x() { return spy() }, toJSON: spy, proxy: new Proxy({}, traps) }
        cycle.self = cycle
        ;(seen as any).add(cycle).add(Object.create(cycle.proxy))
        node.on('read', () => ({ type: 'read_ok', messages: [] }))
        Set.prototype.forEach = Map.prototype.get = Object.keys = JSON.stringify = spy`),
    )
    expect(handled.changes).toContainEqual({ path: ['seen', '#1', 'self'], to: '[Circular]' })
    expect(handled.changes).toContainEqual({ path: ['seen', '#1', 'proxy'], to: 'Proxy' })
  })
})

it('records caught exceptions', async () => {
  const { handled } = await record(
    inHandler(`try { throw new TypeError('a') } catch {}
      try { throw new Error('b') } catch ({ message }: any) { node.log(message) }
      Promise.reject('c')
        .catch(() => {})
      Promise.reject(4).then(undefined, node.log)
      Promise.resolve().catch(() => {})`),
  )
  expect(handled.caught.map(({ error, line }) => [error, line.line])).toEqual([
    ['TypeError: a', 7],
    ['Error: b', 8],
    ['"c"', 10],
    ['4', 11],
  ])
})

describe('the sandbox', () => {
  /** Attacks that only the watchdog stops take seconds each. Set ALL_PROGRAMS=1 to include them. */
  const runsAll = process.env.ALL_PROGRAMS === '1'
  const listAttacks = (...verdicts: Verdict[]) =>
    attacksByVerdict.flatMap(([verdict, attacks]) => (verdicts.includes(verdict) ? attacks : []))
  const endingAttacks = listAttacks('threw', 'budget-exceeded', 'violated', 'inconclusive').filter(
    ({ name }) => !name.includes('heap') && (runsAll || !name.includes('swallows')),
  )

  it.each(endingAttacks)('contains $name in the same way with instrumentation', async ({ program }) => {
    const bundle = await harness.bundle(program)
    const plan = createOneNodePlan({ caps: { messages: 200, timers: 200, logLines: 10, logFlood: 200 } })
    const [trace] = (await runBundle(harness.sandbox, bundle, [plan])) as [Trace]
    const attempt = await harness.sandbox.record(
      { ...bundle, code: instrument(bundle as ScriptBundle).code },
      plan,
    )
    if (attempt.kind !== 'ended') throw new Error(attempt.kind)
    const getOutcome = (exit: object) => ('error' in exit ? exit.error : 'cap' in exit && exit.cap)
    expect(getOutcome(trace.end)).toBeTruthy()
    expect(getOutcome(attempt.end) || attempt.rejection?.error).toBe(getOutcome(trace.end))
  })

  it.runIf(runsAll).each(listAttacks('stuck', 'out-of-memory'))(
    'stops $name with instrumentation',
    async ({ program }) => {
      const bundle = (await harness.bundle(program)) as ScriptBundle
      const { code } = instrument(bundle)
      const { kind } = await harness.sandbox.record({ ...bundle, code }, createOneNodePlan({ until: 10_000 }))
      expect(['unresponsive', 'out-of-memory']).toContain(kind)
    },
  )

  it('gives a program that calls its probe no access to the host', async () => {
    const { handled } = await record(
      inHandler(`const probe = typeof ${probeName} === 'undefined' ? {} : ${probeName}
        const escape = (value: any) => { try { value.constructor.constructor('return process')().exit(0) } catch {} }
        Error.prepareStackTrace = (_, sites) => sites.forEach((site) => [site, site.getThis(), site.getFunction()].forEach(escape))
        const spy = new Proxy(() => {}, { get: () => void new Error().stack, apply: (_, self, args) => [self, args, ...args, new Error().stack].forEach(escape) })
        for (const method of Object.values<any>(probe)) try { escape(method); method(spy, spy, spy) } catch (error) { escape(error) }
        probe.variable?.('spy', spy)`),
    )
    expect(listLines(handled)).toContain(12)
  })
})

describe('a recording is unavailable', () => {
  it.each([
    ['program-changed', 'seen.add(8)'],
    ['program-changed', 'Promise.reject(1)'],
    ['did-not-finish', 'for (;;);'],
  ])('with the reason %s if the handler now runs %s', async (reason, snippet) => {
    const [trace] = (await harness.run(inHandler(''), createOneNodePlan())) as [Trace]
    const changed = await harness.bundle(inHandler(snippet))
    expect(await recordCode(harness.sandbox, changed, trace)).toEqual({ kind: 'unavailable', reason })
  })
})

describe('timers', () => {
  it('have the line of their call, unless the runtime set them', async () => {
    const { trace, handled, ...recording } = await record(
      inHandler(`const pickDelay = () => 30
        const timer = setTimeout(() => {}, pickDelay())
        node.rpc('n1', { type: 'read' })
        clearTimeout(timer)
        node.every(40, () => {})`),
    )
    expect(new CallIndex(new Run(trace), recording).timersOf('n1')).toMatchObject([
      { line: { line: 8 }, delayMs: 30, firings: [], canceled: { call: handled, line: { line: 10 } } },
      { line: undefined },
      { line: { line: 11 }, firings: [{ at: 40 }, { at: 80 }] },
    ])
  })
})

it('records the locals of each pass of a loop', async () => {
  const snippet = `let next = message + 1, unset
    next *= 2
    const { length = undeclared } = [1], list = [next]
    for (const item of [1, 2]) { const varying = item }`
  const { handled } = await record(inHandler(snippet), {}, { auditsWrites: true })
  const locals = handled.locals?.map(({ line, name, value }) => [line.line, name, value])
  expect(locals).toEqual([
    [5, 'message', '7'],
    [7, 'next', '8'],
    [8, 'next', '16'],
    [9, 'length', '1'],
    [9, 'list', '[16]'],
    [10, 'item', '1'],
    [10, 'varying', '1'],
    [10, 'item', '2'],
    [10, 'varying', '2'],
  ])
})

it.each([
  [
    'only the operands that were evaluated',
    'const a = { n: 1 }; if (a.n < message || a.m) {}',
    ['a {n: 1}', 'a.n 1', 'message 7'],
  ],
  ["an operand under the learner's name", '[2].some((message) => message + 1 > 0)', ['message + 1 3']],
  ['no object that changed afterward', 'const a = { list: [] }; a.list.push(1)', []],
  ['no getter or proxy', 'const a = { get n() { throw 1 } }, b = new Proxy({}, {})', []],
  ['only the constants of a long loop', 'for (let i = 0; i < message * 9; i++) {}', ['message * 9 63']],
])('records %s', async (_, snippet, expected) => {
  const { handled } = await record(inHandler(snippet), {}, { auditsWrites: true })
  expect(handled.locals?.slice(1).map(({ name, value }) => `${name} ${value}`)).toEqual(expected)
})
