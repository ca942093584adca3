import { describe, expect, it } from 'vitest'
import { describeExitContext } from '../../../lib/report/exit-context.ts'
import { getHandlerLabel, getObserverReadLabel } from '../../../lib/simulator/trace/event.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { broadcast, createPlan, request } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()
const inRead = { node: 'n1', while: getObserverReadLabel('read') }

const withNodeApi = (onRead: string) => `export default function (node: any) {
  const messages: unknown[] = []
  let hasValue = false
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }: any) => {
    hasValue = true
    node.after(5, () => messages.push(message))
    return { type: 'broadcast_ok' }
  })
  node.on('read', (_: any, { src }: any) => { ${onRead}; return { type: 'read_ok', messages } })
}`

const withStdio = (onRead: string) => `import { createInterface } from 'node:readline'
const messages: unknown[] = []
let hasValue = false
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  if (body.type === 'broadcast') { hasValue = true; setTimeout(() => messages.push(body.message), 5) }
  if (body.type === 'read') { ${onRead} }
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, messages } }))
})`

/** A client reads at 50 ms, and broadcasts at 100 ms. The programs store the value 5 ms later. */
async function run(program: string): Promise<Trace> {
  const operations = [request(50, 'n1', 'read'), broadcast(100, 'n1', 7)]
  const plan = createPlan({ nodes: ['n1'], operations, until: 200, caps: { timers: 100 } })
  return (await harness.run(program, plan))[0] as Trace
}

describe.each([
  ['the Node API', withNodeApi],
  ['stdin and stdout', withStdio],
])("with %s, the observer's read", (_, createProgram) => {
  it.each([
    ['startup', 'true', {}],
    ['a message', 'hasValue', { at: 100 }],
    ['a timer', 'messages.length > 0', { at: 105 }],
  ])('is blamed for its loop after %s', async (_, condition, time) => {
    const { end } = await run(createProgram(`while (${condition}) {}`))
    expect(end).toMatchObject({ kind: 'stuck', ...inRead, ...time })
  })

  it("is blamed for its error, instead of a client's earlier read", async () => {
    const trace = await run(createProgram('if (hasValue) throw new Error("no")'))
    expect(trace.end).toMatchObject({ kind: 'threw', ...inRead })
    expect(describeExitContext(trace)).toEqual([])
  })

  it("isn't blamed for a loop in a client's read", async () => {
    const { end } = await run(createProgram('while (src !== "c0") {}'))
    expect(end).toMatchObject({ kind: 'stuck', at: 50, while: getHandlerLabel('read') })
  })
})

it("blames the observer's read for the timers that it sets", async () => {
  const { end } = await run(withStdio('for (let i = 0; hasValue && i < 200; i++) setTimeout(() => {}, 1000)'))
  expect(end).toMatchObject({ kind: 'capped', cap: 'timers', ...inRead })
})
