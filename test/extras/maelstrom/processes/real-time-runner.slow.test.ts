import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import type { RealTimeOptions } from '../../../../lib/extras/maelstrom/processes/real-time-run.ts'
import { RealTimeRunner } from '../../../../lib/extras/maelstrom/processes/real-time-runner.ts'
import { createClockReader } from '../../../../lib/simulator/trace/clock.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { getStartMs } from '../../../../lib/simulator/trace/start-times.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../../lib/simulator/trace/trace-index.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { isWindows } from '../../../support/platform.ts'
import { broadcast, createPlan, read, request } from '../../../support/run.ts'
import { realTime } from '../real-time.ts'

/** Excludes zombies (state Z). On Windows, only finds the group leaders. */
function listLiveProcesses(groups: number[]): string[] {
  if (isWindows) return groups.filter(isRunning).map(String)
  return execFileSync('ps', ['-eo', 'pgid=,stat=,args='], { encoding: 'utf8' })
    .split('\n')
    .filter((line) => groups.includes(-Number.parseInt(line, 10)) && !/^ *\d+ +Z/.test(line))
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** A minimal broadcast node. Tests override `handle`, which receives every message. */
const nodeSource = `let id, lastMsgId = 0
const known = []
const write = (text) => process.stdout.write(text)
const send = (dest, body, msg_id = ++lastMsgId) => write(JSON.stringify({ src: id, dest, body: { msg_id, ...body } }) + '\\n')
const baseHandle = ({ src, body }) => {
  const reply = (fields) => send(src, { ...fields, in_reply_to: body.msg_id })
  if (body.type === 'init') id = body.node_id, reply({ type: 'init_ok' })
  if (body.type === 'broadcast') known.push(body.message), reply({ type: 'broadcast_ok' })
  if (body.type === 'read') reply({ type: 'read_ok', messages: known })
}
let handle = baseHandle
require('readline').createInterface({ input: process.stdin }).on('line', (line) => handle(JSON.parse(line)))
`

/** A patch that runs `code` after the node handles a broadcast. */
const afterBroadcast = (code: string) =>
  `handle = (m) => { baseHandle(m); if (m.body.type === 'broadcast') ${code} }`
/** A patch that runs `code` instead of handling a broadcast. */
const onBroadcast = (code: string) => `handle = (m) => m.body.type === 'broadcast' ? ${code} : baseHandle(m)`

/** Runs the node with `patch` appended, and asserts that no process outlives the run. */
async function runNode(
  patch: string,
  overrides: Partial<Plan> = {},
  options: RealTimeOptions = {},
): Promise<Trace> {
  const cwd = createTempDir({ 'node.cjs': `${nodeSource}${patch}` })
  const groups: number[] = []
  const runner = new RealTimeRunner(
    { program: process.execPath, args: ['node.cjs'], cwd },
    { ...realTime, onSpawn: (group) => groups.push(group as number) },
  )
  const operations = [broadcast(0, 'n1', 7), read(20, 'n1', 'c1')]
  const plan = createPlan({ nodes: ['n1'], until: 20_000, operations, ...overrides })
  const [timed] = await runner.run([plan], { isGraded: true, ...options })
  await expect.poll(() => listLiveProcesses(groups)).toEqual([])
  return timed?.trace as Trace
}

describe('a program that runs as a process', () => {
  it('produces a trace like a simulated run', async () => {
    const { events, end } = await runNode('')
    expect(end).toEqual({ kind: 'finished', at: expect.any(Number) })
    const replies = events.flatMap((event) =>
      event.kind === 'send' && event.dest === 'c1' ? [event.body] : [],
    )
    expect(replies).toEqual([
      { type: 'broadcast_ok', msg_id: expect.any(Number), in_reply_to: 1 },
      { type: 'read_ok', messages: [7], msg_id: expect.any(Number), in_reply_to: 2 },
    ])
    const delivery = events.find((event) => event.kind === 'deliver' && event.dest === 'n1')
    expect(events.filter(({ kind }) => kind === 'learn')).toEqual([
      {
        kind: 'learn',
        observedAt: expect.any(Number),
        node: 'n1',
        value: 7,
        at: delivery?.at,
        cause: delivery?.id,
        id: (delivery?.id ?? 0) + 1,
      },
    ])
  })

  it.each([
    ['sends messages to itself', afterBroadcast("send(id, { type: 'ping' })")],
    ['numbers its messages from 0', 'lastMsgId = -1'],
    ['replies late', onBroadcast('setTimeout(baseHandle, 30, m)')],
    ['sends a body without a type', afterBroadcast('send(id, { any: [1] })')],
    ['sends a null in_reply_to', afterBroadcast("send(id, { type: 'x', in_reply_to: null })")],
    ['starts a timer before init', 'setInterval(() => {}, 1)'],
    [
      'floods standard error',
      onBroadcast("process.stderr.write('x\\n'.repeat(200000), () => baseHandle(m))"),
    ],
    ['ignores SIGTERM', "process.on('SIGTERM', () => {})"],
    [
      'spawns a long-lived child',
      "require('child_process').spawn(process.execPath, ['-e', 'setTimeout(() => {}, 1e5)'], { stdio: 'inherit' })",
    ],
  ])('finishes when it %s', async (_name, patch) => {
    const trace = await runNode(patch)
    expect(trace.end.kind).toBe('finished')
    expect(indexTrace(trace).operations.at(-1)?.reply?.body.messages).toEqual([7])
  })

  it('has each value attributed to its own message when concurrent writes overwrite each other', async () => {
    const operations = [1, 2, 3].map((value) => ({ ...broadcast(0, 'n1', value), client: `c${value}` }))
    const { events } = await runNode('known.push = (value) => { known[0] = value }', { operations })
    const causes = events.filter(({ kind }) => kind === 'learn').map(({ cause = -1 }) => events[cause])
    expect(causes).toMatchObject([{ src: 'c1' }, { src: 'c2' }, { src: 'c3' }])
  })

  it('can call a service before replying to init', async () => {
    const patch = `let init
      handle = (m) => m.body.type === 'init'
        ? (init = m, id = m.dest, send('seq-kv', { type: 'write', key: 1, value: 0 }))
        : baseHandle(m.src === 'seq-kv' ? init : m)`
    const trace = await runNode(patch, { services: true }, { isGraded: false })
    expect(indexTrace(trace).operations.at(-1)?.reply?.body.messages).toEqual([7])
  })

  it('records wall-clock time in its trace', async () => {
    const before = Date.now()
    const date = createClockReader(await runNode(''))('n1', { id: 0, at: 0 })
    expect(date).toBeGreaterThanOrEqual(before)
    expect(date).toBeLessThanOrEqual(Date.now())
  })

  it("doesn't claim the simulator's start times", async () => {
    const { plan, events } = await runNode('', { nodes: ['n1', 'n2'], startSpreadMs: 1000, until: 100 })
    const starts = events.filter(({ kind }) => kind === 'start').map(({ at }) => at)
    expect(plan.nodes.map((node) => getStartMs(plan, node))).toEqual(starts)
  })

  it('gets a hint to flush stdout when init times out', async () => {
    expect((await runNode('handle = () => {}', {}, { startupTimeoutMs: 100 })).end).toMatchObject({
      error: expect.stringMatching(/^n1 .*"init".*flush/),
    })
  })

  it.each([
    ['exits at startup', "console.error('no config'); process.exit(3)", /code 3.*no config/],
    [
      'crashes during the run',
      onBroadcast("process.kill(process.pid, 'SIGKILL')"),
      isWindows ? /n1 .*code 1/ : /n1 .*SIGKILL/,
    ],
    ['logs to stdout', afterBroadcast("console.log('got it')"), /n1 .*got it/],
    ['writes truncated UTF-8', afterBroadcast('write(Buffer.from([0xc3, 10]))'), /n1 .*UTF-8/],
    ['writes a line of 10 MB', afterBroadcast("process.stdout.write('x'.repeat(1e7))"), /n1 .*1,000,000/],
    ['sends to an unknown node', afterBroadcast("send('n9', { type: 'x' })"), /node "n9"/],
  ])('fails when it %s', async (_name, patch, pattern) => {
    const { end } = await runNode(patch)
    expect(end).toMatchObject({ kind: 'threw', error: expect.stringMatching(pattern) })
  })

  it('restarts with empty state after a crash', async () => {
    const { events, end } = await runNode('', {
      faults: [{ kind: 'crash', node: 'n1', at: 60, restartAt: 100 }],
      operations: [broadcast(0, 'n1', 7), request(200, 'n1', 'read')],
    })
    expect(end.kind).toBe('finished')
    expect(
      events.find((event) => event.kind === 'send' && event.src === 'n1' && event.body.type === 'read_ok'),
    ).toMatchObject({ body: { messages: [] } })
  })
})

it('ends a single-node run at the first request timeout', async () => {
  const operations = [0, 1, 2].map((value) => ({ ...broadcast(10_000 * value, 'n1', value), timeoutMs: 50 }))
  const trace = await runNode(onBroadcast('null'), { operations })
  expect(trace.events.filter(({ kind }) => kind === 'timeout')).toHaveLength(1)
})
