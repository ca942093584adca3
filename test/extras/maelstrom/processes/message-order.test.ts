import { describe, expect, it } from 'vitest'
import { RealTimeRunner } from '../../../../lib/extras/maelstrom/processes/real-time-runner.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../../lib/simulator/trace/trace-index.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { setUpHarness } from '../../../runtime/sandbox/harness.ts'
import { createPlan, request } from '../../../support/run.ts'
import { realTime } from '../real-time.ts'

const harness = await setUpHarness()

/** Lists the messages that it has handled in each reply. It takes 10 ms to handle `slowType`, and relays to n2. */
const recorder = (slowType = '') => `const handled = new Set(), relays = []
  function handle(message) {
    const { src, dest, body } = message
    const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }))
    const reply = ({ src, body }) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, handled: [...handled] })
    handled.add(body.type === 'init' ? 'init ' + body.msg_id : body.type)
    if (body.type === 'relay') send('n2', { type: 'peer', msg_id: relays.push(message) })
    else reply(body.type === 'peer_ok' ? relays.at(-1) : message)
  }
  require('readline').createInterface(process.stdin).on('line', (line) => {
    const message = JSON.parse(line)
    message.body.type === '${slowType}' ? setTimeout(handle, 10, message) : handle(message)
  })`

function createOrderPlan(overrides: Partial<Plan>): Plan {
  const { observe: _, ...plan } = createPlan({
    topology: { n1: [], n2: [], n3: [] },
    contract: { topology: {}, setup: {}, relay: {}, first: {}, last: {} },
    until: 11,
    awaitsReplies: true,
    ...overrides,
  })
  return plan
}

const listOrders = (trace: Trace | undefined) =>
  Object.fromEntries(
    indexTrace(trace as Trace)
      .operations.filter(({ request }) => request.type === 'last')
      .map(({ node, reply }) => [node, reply?.body.handled]),
  )

describe.each([true, false])('a real-time run with isGraded: %s', (isGraded) => {
  async function runProcesses(program: string, plan: Plan) {
    const command = {
      program: process.execPath,
      args: ['node.cjs'],
      cwd: createTempDir({ 'node.cjs': program }),
    }
    // The slow clock keeps a busy machine from exhausting the bounded waits.
    const runner = new RealTimeRunner(command, { ...realTime, now: () => performance.now() / 20 })
    return (await runner.run([plan], { isGraded }))[0]?.trace
  }

  it("delivers messages in the simulator's order, even to a node that is slow to handle its topology", async () => {
    const plan = createOrderPlan({
      latency: { kind: 'constant', ms: 1 },
      faults: [{ kind: 'crash', node: 'n3', at: 5, restartAt: 10 }],
      operations: [
        { ...request(0, 'n2', 'setup', 'c2'), isSetup: true },
        ...['first', 'relay', 'last'].map((type) => request(0, 'n1', type)),
        request(0, 'n2', 'last'),
        request(10, 'n3', 'last', 'c3'),
      ],
    })
    const simulated = listOrders((await harness.run(recorder(), plan))[0])
    expect(simulated).toEqual({
      n1: ['init 1', 'topology', 'first', 'relay', 'peer_ok', 'last'],
      n2: ['init 1', 'topology', 'setup', 'peer', 'last'],
      n3: ['init 1', 'topology', 'last'],
    })
    expect(listOrders(await runProcesses(recorder('topology'), plan))).toEqual(simulated)
  })
})

it.each<[string, string, Partial<Plan>, string[]]>([
  [
    'a request that arrives just after a slow init_ok',
    'init',
    { operations: [request(10.5, 'n2', 'last')] },
    ['last'],
  ],
  [
    "a peer's message that is due at a restart",
    '',
    {
      faults: [{ kind: 'crash', node: 'n2', at: 5, restartAt: 10 }],
      operations: [request(0, 'n1', 'relay'), request(0, 'n2', 'last')],
    },
    ['peer', 'last'],
  ],
])('simulates the topology before %s', async (_name, slowType, overrides, rest) => {
  const [trace] = await harness.run(recorder(slowType), createOrderPlan(overrides))
  expect(listOrders(trace)).toEqual({ n2: ['init 1', 'topology', ...rest] })
})
