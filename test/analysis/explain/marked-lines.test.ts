import { describe, expect, it } from 'vitest'
import { CallIndex } from '../../../lib/analysis/explain/calls.ts'
import { findMarkedLines } from '../../../lib/analysis/explain/marked-lines.ts'
import { listSkippedAssignments } from '../../../lib/analysis/explain/skipped-assignments.ts'
import { listSkippedRanges } from '../../../lib/analysis/explain/source-index.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { broadcast, createPlan } from '../../support/run.ts'

const harness = await setUpHarness()

/** `log(@, value)` and `chain.link@()` log `@`, which becomes their line's number. `flag` is true, and later false. */
const header = `import { format } from 'node:util'
export default function (node: any) {
  const log = (line: number, value?: any): any => { node.log(line); return value }
  const chain: any = new Proxy({}, { get: (_, name: string) => () => log(Number(name.slice(4)), chain) })
  const sleep = () => new Promise((resolve) => node.after(5, resolve))
  const failIf = (flag: boolean) => { if (flag) throw new Error('failed') }
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('broadcast', ({ message }: any) => { void run(message === 1); return { type: 'broadcast_ok' } })
  async function run(flag: boolean) { let x: any`
const headerLength = header.split('\n').length

async function record(snippet: string) {
  const lines = `${header}\n${snippet}\n} }`.split('\n')
  const bundle = await harness.bundle(
    lines.map((text, index) => text.replaceAll('@', `${index + 1}`)).join('\n'),
  )
  const operations = [broadcast(100, 'n1', 1), broadcast(200, 'n1', 2)]
  const plan = createPlan({ nodes: ['n1'], operations, until: 300 })
  const [trace] = (await runBundle(harness.sandbox, bundle, [plan])) as [Trace]
  // A recording is unavailable if instrumentation changed what the program logs.
  const recording = await recordCode(harness.sandbox, bundle, trace, { auditsWrites: true })
  if (recording.kind !== 'recorded') throw new Error(recording.reason)
  const run = new Run(trace)
  const calls = new CallIndex(run, recording)
  const results = recording.calls
    .filter(({ at }) => at >= 100)
    .map((call) => {
      const logs = run.events('log').filter(({ at }) => at === call.at)
      const marked = [...findMarkedLines(call, calls)].map(({ line }) => line)
      const skipped = [...findMarkedLines(call, calls)]
        .filter(({ line }) => line > headerLength)
        .flatMap((line) =>
          listSkippedRanges(line, call, recording.outlines).map(({ from, to }) => line.text.slice(from, to)),
        )
      return {
        skipped,
        notes: listSkippedAssignments(call, calls).map(({ operator }) => operator),
        logged: new Set(logs.map(({ text }) => Number(text))),
        marked: new Set(marked.filter((line) => line > headerLength)),
      }
    })
  return { end: trace.end.kind, results }
}

it.each([
  ['?:', 'x = log(@, flag)\n? log(@)\n: log(@)'],
  ['nested ?:', 'x = log(@, flag)\n? log(@, !flag)\n? log(@)\n: log(@)\n: log(@, !flag)\n? log(@)\n: log(@)'],
  ['both arms on one line', 'x = log(@, flag) ?\nlog(@) : log(@)'],
  ['an arm in parentheses', 'x = log(@, flag)\n? log(@)\n: (log(@) || 1) && 2'],
  ['a call on parentheses', 'x = (log(@, flag) ||\nlog(@, 1)) &&\n(log(@) || 1).toFixed()'],
  ['a callback in parentheses', 'x = [log(@)].map((\nitem = log(@),\n) =>\n(log(@) || 1).toFixed())'],
  ['else if on parentheses', 'if (log(@, !flag))\nlog(@)\nelse if ((log(@) || 1) && 2)\nlog(@)'],
  [
    'an imported function',
    'x = log(@, flag)\n? log(@)\n: format(log(@))\nx = log(@, flag) &&\nformat(log(@))',
  ],
  ['??=', 'x = log(@, flag ? 1 : null)\nlog(@); x ??= [\nlog(@),\n].map(() => log(@))'],
  ['||=', 'x = log(@, flag)\nlog(@); x ||=\nlog(@) +\nlog(@)'],
  ['&&=', 'x = log(@, flag)\nlog(@); x &&= {\na: log(@),\n}'],
  ['??', 'x = log(@, flag ? 1 : null) ??\n[log(@)]'],
  ['||', 'x = log(@, flag) ||\n!log(@) ||\n!log(@)'],
  ['&&', 'if (log(@, flag) &&\nlog(@, 1) > 0 &&\nlog(@, 1) < 0\n) log(@)'],
  ['a skipped call', 'log(@, flag) && log(@,\nlog(@),\n)'],
  ['an optional chain', 'log(@, flag ? chain : null)\n?.link@(1)\n.link@(\nlog(@),\n)'],
  ['an optional call', 'log(@, flag ? String : null)?.(\nlog(@),\n)'],
  ['an optional index', 'log(@, flag ? [] : null)?.[\nlog(@, 0)\n]'],
  ['a default value', 'log(@); const { a =\nlog(@),\n} = log(@, { a: flag ? 1 : undefined })'],
  ['a default parameter', 'log(@); const f = (a =\nlog(@),\n) => {}\nf(log(@, flag ? 1 : undefined))'],
  [
    'an expression callback',
    'log(@, flag ? [1] : []).filter((item: number) =>\nlog(@, item) >\nlog(@, 0),\n)',
  ],
  ['a block callback', 'log(@, flag ? [1] : []).forEach(() => {\nlog(@, {\na: log(@),\n})\n})'],
  ['a callback on its own line', 'log(@, flag ? [1] : []).map(\n() => log(@),\n)'],
  ['a method', 'x = log(@, {\nrun: () => log(@),\n})\nif (log(@, flag)) x.run()'],
  ['a class field', 'log(@); class A {\na = log(@)\n}\nif (log(@, flag)) new A()'],
  ['an await', 'x = [log(@),\nawait log(@, sleep()),\nlog(@),\n]'],
  ['an exception', 'try { x = [log(@),\nfailIf(log(@, flag)),\nlog(@),\n] } catch {}'],
  ['an exception in a chain', 'try { log(@, chain)\n.link@(failIf(log(@, flag)))\n.link@()\n} catch {}'],
  ["a loop's update", 'for (let i = log(@, 0);\nlog(@, flag && i < 1);\ni += log(@, 1)\n) {}'],
  ['an object', 'x = { a: log(@),\nb: log(@),\n...log(@, {}),\n[log(@, "c")]: 1,\n}'],
  ['a chain', 'x = log(@, chain)\n.link@()\n.link@(() => {})\n.link@(...[])\n.link@()'],
  ['spread arguments', 'Math.max(log(@),\n...log(@, []),\n)'],
])('marks exactly the lines that ran in %s', async (_, snippet) => {
  const { end, results } = await record(snippet)
  expect(end).toBe('finished')
  expect(results.length).toBeGreaterThanOrEqual(2)
  for (const { marked, logged } of results) expect(marked).toEqual(logged)
})

it.each([
  ['an optional chain', 'log(@, flag ? chain : null)\n?.link@()\n.link@()'],
  ['a chain that resumes', 'log(@, chain)\n.link@(await log(@, sleep()))\n.link@()'],
  ['a chain that waits', 'log(@, chain)\n.link@()\n.link@(await log(@, sleep()))'],
])("marks no line that didn't run in %s, where the recording can't always tell", async (_, snippet) => {
  for (const { marked, logged } of (await record(snippet)).results)
    expect([...marked].filter((line) => !logged.has(line))).toEqual([])
})

describe.each([
  ['??=', 'flag ? 1 : null'],
  ['||=', 'flag'],
  ['&&=', '!flag'],
])('the right side of %s', (operator, left) => {
  it.each([
    ['x OP String(1)', ['String(1)']],
    ['x OP [...[1]]', ['[...[1]]']],
    ['x OP 5', ['5']],
    ['x OP new Set<number>()', ['new Set<number>()']],
    ['x OP format(1)', ['format(1)']],
    ['x OP (flag || 1).toString()', ['(flag || 1).toString()']],
    ['x OP [1] as any', ['[1] as any']],
    ['x OP function () {}', ['function () {}']],
    ['x OP await sleep()', ['await sleep()']],
    ['x = { a: x }; x.a OP String(1)', ['String(1)']],
    ['x OP String(\n1,\n)', ['String(']],
    ['x OP [1]\n.map(String)\n.join()', ['[1]']],
    ['x OP\nString(1)', []],
    ['x OP (\nflag || 1\n).toString()', []],
    ['String([1,\nx OP String(1),\n])', ['String(1)']],
  ])('is shown as run only when it ran, in %j', async (snippet, skipped) => {
    const [first, ...later] = (await record(`x = ${left}\n${snippet.replace('OP', operator)}`)).results
    expect(first).toMatchObject({ skipped, notes: [operator] })
    expect(later.flatMap((result) => [...result.skipped, ...result.notes])).toEqual([])
  })
})

it('marks the link of a chain that threw, and not the next one', async () => {
  const { end, results } = await record(
    '} function fail() {\n[1]\n  .missing()\n  .flat()\n} node.after(150, fail); {',
  )
  expect(end).toBe('threw')
  expect(results.at(-1)?.marked).toEqual(new Set([headerLength + 2, headerLength + 3]))
})

it('marks shorthand properties, literals and empty collections', async () => {
  const { results } = await record('x = {\nflag,\nkey:\n"value",\nset: flag &&\nnew Set(),\n}')
  expect(results[0]?.marked).toEqual(new Set([1, 2, 3, 4, 5, 6].map((line) => headerLength + line)))
})

it.each([
  [
    'function names',
    'x = {\nf:\n() => {},\nC: class {},\n}\nconst g =\n() => {}\nnode.log(x.f.name, x.C.name, g.name)',
  ],
  [
    'this',
    'x = { f() { return this === x } }\nnode.log(x\n.f(), x\n?.f(), (\nx.f\n)(), x\n.f``, (x\n?.f)())',
  ],
  [
    'references',
    'x = { a: 1, b: 1 }\nx\n.b++\nnode.log(delete\nx\n.a, typeof\nmissing, x);\n[\nx\n.c,\n] = [1]',
  ],
  [
    'a __proto__ key',
    'const __proto__ = {}\nnode.log(Object.keys({\n__proto__,\n}), Object.keys({\n__proto__: {},\n}))',
  ],
  ['the name that ??= gives', 'x ??= () => {}\nlet C; C ||= class {}\nnode.log(x.name, C.name)'],
  ['a private name', 'class A { #a\nstatic has = (o: any) => flag &&\n#a in o }\nnode.log(A.has(new A()))'],
  ['the error of a spread', 'try { x = [\n...x,\n] } catch (error) { node.log(String(error)) }'],
  ['the error of a pattern', 'try { const { a } =\nx } catch (error) { node.log(String(error)) }'],
  ['the error of a chain', 'try { [1]\n.flat()\n.missing() } catch (error) { node.log(String(error)) }'],
])('preserves %s', async (_, snippet) => {
  expect((await record(snippet)).end).toBe('finished')
})
