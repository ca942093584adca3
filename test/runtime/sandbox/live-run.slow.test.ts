import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { RunnerProcess } from '../../../lib/runtime/sandbox/runner-process.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createPlan, request } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

/** Logs every 10 ms, and runs `code` on a `go` request. */
const createProgram = (code: string) => `export default function (node) {
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.every(10, () => console.log('tick'))
  node.on('go', () => {
    ${code}
    return { type: 'go_ok' }
  })
}`

const before = createPlan({ until: 50, caps: { messages: 100, events: 500 } })
const after: Plan = { ...before, until: 100, operations: [request(60, 'n1', 'go'), request(70, 'n2', 'go')] }

async function open(program: string) {
  const live = harness.sandbox.openLiveRun(await harness.bundle(program))
  onTestFinished(() => live.close())
  return live
}

describe('a live run ends like an ordinary run, and stays usable', () => {
  it.each([
    ['throws', 'throw new Error("boom")', 'threw'],
    ['has an unhandled rejection', 'Promise.reject(new Error("boom"))', 'threw'],
    ['exceeds a cap', 'for (;;) node.send("n2", { type: "note" })', 'capped'],
    ['modifies its realm', 'globalThis.count = (globalThis.count ?? 0) + 1; console.log(count)', 'finished'],
  ])('if the program %s', async (_, code, kind) => {
    const live = await open(createProgram(code))
    const [first, second] = await harness.run(createProgram(code), before, after)
    expect(second?.end.kind).toBe(kind)
    expect([await live.runTo(before), await live.runTo(after), await live.runTo(before)]).toEqual([
      first,
      second,
      first,
    ])
  })

  // Diagnosing these takes seconds, so they aren't run a second time for comparison.
  it.each([
    ['loops', 'for (;;) {}', 'stuck'],
    ['runs out of memory', 'for (const all = []; ; ) all.push(new Array(1e6).fill(0))', 'out-of-memory'],
  ])('if the program %s', async (_, code, kind) => {
    const live = await open(createProgram(code))
    const first = await live.runTo(before)
    const { end, events } = await live.runTo(after)
    expect(end).toMatchObject({ kind, at: 60, node: 'n1', location: { line: 5 } })
    expect(events.slice(0, first.events.length)).toEqual(first.events)
    expect(await live.runTo(before)).toEqual(first)
  })

  it('if only the startup of its new clients exceeds the event cap', async () => {
    const operations = Array.from({ length: 500 }, (_, index) => request(60, 'n1', 'go', `c${index + 1}`))
    const crowded = { ...before, operations }
    const live = await open(createProgram(''))
    await live.runTo(before)
    const [whole] = await harness.run(createProgram(''), crowded)
    expect(whole?.end).toMatchObject({ kind: 'capped', cap: 'events' })
    expect(await live.runTo(crowded)).toEqual(whole)
  })
})

it.each<[string, Partial<Plan>]>([
  ['the seed', { seed: 2 }],
  ['an earlier fault', { faults: [{ kind: 'crash', node: 'n1', at: 49 }] }],
  ['an earlier request', { operations: [request(49, 'n1', 'go')] }],
])('starts over if %s changes', async (_, change) => {
  const program = createProgram('console.log(Math.random())')
  const live = await open(program)
  await live.runTo(before)
  const changed = { ...after, ...change }
  expect([await live.runTo(changed)]).toEqual(await harness.run(program, changed))
})

it('continues a program that uses stdin and stdout', async () => {
  const program = `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, messages: [] }
  const send = () => console.log(JSON.stringify({ src: dest, dest: src, body: reply }))
  if (body.type === 'go') setTimeout(send, 20)
  else send()
})`
  const live = await open(program)
  const first = await live.runTo({ ...after, until: 65 })
  const second = await live.runTo(after)
  expect(second.events[0]).toBe(first.events[0])
  expect([second]).toEqual(await harness.run(program, after))
})

it('handles overlapping calls in order, and leaves earlier traces unchanged', async () => {
  const live = await open(createProgram(''))
  const traces = await Promise.all([live.runTo(before), live.runTo(after)])
  expect(traces.map((trace) => getLogs(trace).length)).toEqual([8, 18])
  expect(traces).toEqual(await harness.run(createProgram(''), before, after))
})

it('kills a busy runner and rejects its calls when closed', async () => {
  const live = await open(createProgram('for (;;) {}'))
  const send = vi.spyOn(RunnerProcess.prototype, 'send')
  onTestFinished(() => send.mockRestore())
  await live.runTo(before)
  const pending = live.runTo(after)
  await expect.poll(() => send.mock.lastCall?.[0].kind).toBe('extend')
  live.close()
  await expect(pending).rejects.toThrow('closed')
  await expect(live.runTo(before)).rejects.toThrow('closed')
  for (const { pid } of send.mock.contexts as RunnerProcess[])
    expect(() => process.kill(pid as number, 0)).toThrow('ESRCH')
})
