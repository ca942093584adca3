import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import type { RealTimeOptions } from '../../../lib/runtime/process/real-time-run.ts'
import { RealTimeRunner } from '../../../lib/runtime/process/real-time-runner.ts'
import { createClockReader } from '../../../lib/simulator/trace/clock.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../lib/simulator/trace/trace-index.ts'
import { realTime } from '../../support/real-time.ts'
import { broadcast, createPlan, read, request } from '../../support/run.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'gossip-workbench-process-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** A process that has ended is listed, as Z, until somebody asks how. */
function living(groups: number[]): string[] {
  return execFileSync('ps', ['-eo', 'pgid=,stat=,args='], { encoding: 'utf8' })
    .split('\n')
    .filter((line) => groups.includes(-Number.parseInt(line, 10)) && !/^ *\d+ +Z/.test(line))
}

/** Keeps what it is told and tells it when asked. `answer` is called for every message, and may be replaced. */
const node = `let id, last = 0
const known = []
const say = (text) => process.stdout.write(text)
const send = (dest, body, msg_id = ++last) => say(JSON.stringify({ src: id, dest, body: { msg_id, ...body } }) + '\\n')
const usual = ({ src, body }) => {
  const reply = (given) => send(src, { ...given, in_reply_to: body.msg_id })
  if (body.type === 'init') id = body.node_id, reply({ type: 'init_ok' })
  if (body.type === 'broadcast') known.push(body.message), reply({ type: 'broadcast_ok' })
  if (body.type === 'read') reply({ type: 'read_ok', messages: known })
}
let answer = usual
require('readline').createInterface({ input: process.stdin }).on('line', (line) => answer(JSON.parse(line)))
`

let files = 0

/** Runs a node like the one above but for this, until it has answered all. No process may be left then. */
async function ran(
  difference: string,
  changes: Partial<Plan> = {},
  options: RealTimeOptions = {},
): Promise<Trace> {
  const file = path.join(folder, `${++files}.js`)
  writeFileSync(file, `${node}${difference}`)
  const groups: number[] = []
  const processes = new RealTimeRunner(
    { program: process.execPath, args: [file], cwd: folder },
    { ...realTime, onSpawn: (group) => groups.push(group as number) },
  )
  const operations = [broadcast(0, 'n1', 7), read(20, 'n1', 'c1')]
  const plan = createPlan({ nodes: ['n1'], until: 20_000, operations, ...changes })
  const [timed] = await processes.run([plan], { isGraded: true, ...options })
  await vi.waitFor(() => expect(living(groups)).toEqual([]), { timeout: 10_000 })
  return timed?.trace as Trace
}

describe('a program that runs as a process', () => {
  it('gives a trace like that of a simulated one', async () => {
    const { events, end } = await ran('')
    expect(end).toEqual({ kind: 'finished', at: expect.any(Number) })
    const answers = events.flatMap((event) =>
      event.kind === 'send' && event.dest === 'c1' ? [event.body] : [],
    )
    expect(answers).toEqual([
      { type: 'broadcast_ok', msg_id: expect.any(Number), in_reply_to: 1 },
      { type: 'read_ok', messages: [7], msg_id: expect.any(Number), in_reply_to: 2 },
    ])
    const came = events.find((event) => event.kind === 'deliver' && event.dest === 'n1')
    expect(events.filter(({ kind }) => kind === 'learn')).toEqual([
      { kind: 'learn', node: 'n1', value: 7, at: came?.at, cause: came?.id, id: (came?.id ?? 0) + 1 },
    ])
  })

  it.each([
    [
      'sends messages to itself',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') send(id, { type: 'own' }) }",
    ],
    ['counts its messages from 0', 'last = -1'],
    ['answers late', "answer = (m) => m.body.type === 'broadcast' ? setTimeout(usual, 30, m) : usual(m)"],
    [
      'sends what has no type',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') send(id, { any: [1] }) }",
    ],
    [
      'answers nothing by name',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') send(id, { type: 'x', in_reply_to: null }) }",
    ],
    ['works before it is told its name', 'setInterval(() => {}, 1)'],
    [
      'floods standard error',
      "answer = (m) => m.body.type === 'broadcast' ? process.stderr.write('x\\n'.repeat(200000), () => usual(m)) : usual(m)",
    ],
    ['ignores the signal to end', "process.on('SIGTERM', () => {})"],
    [
      'starts programs that would outlive it',
      "require('child_process').spawn('sleep', ['100'], { stdio: 'inherit' })",
    ],
  ])('may be one that %s', async (_what, difference) => {
    const trace = await ran(difference)
    expect(trace.end.kind).toBe('finished')
    expect(indexTrace(trace).operations.at(-1)?.reply?.body.messages).toEqual([7])
  })

  it('is seen to learn each value from its own message, though they come at once and replace each other', async () => {
    const operations = [1, 2, 3].map((value) => ({ ...broadcast(0, 'n1', value), client: `c${value}` }))
    const { events } = await ran('known.push = (value) => { known[0] = value }', { operations })
    const causes = events.filter(({ kind }) => kind === 'learn').map(({ cause = -1 }) => events[cause])
    expect(causes).toMatchObject([{ src: 'c1' }, { src: 'c2' }, { src: 'c3' }])
  })

  it('may ask a service before it answers init', async () => {
    const asksFirst = `let init
      answer = (m) => m.body.type === 'init'
        ? (init = m, id = m.dest, send('seq-kv', { type: 'write', key: 1, value: 0 }))
        : usual(m.src === 'seq-kv' ? init : m)`
    const trace = await ran(asksFirst, { services: true }, { isGraded: false })
    expect(indexTrace(trace).operations.at(-1)?.reply?.body.messages).toEqual([7])
  })

  it('has the real date in its trace', async () => {
    const before = Date.now()
    const date = createClockReader(await ran(''))('n1', { id: 0, at: 0 })
    expect(date).toBeGreaterThanOrEqual(before)
    expect(date).toBeLessThanOrEqual(Date.now())
  })

  it('is told to flush when it never answers init', async () => {
    expect((await ran('answer = () => {}', {}, { startupTimeoutMs: 100 })).end).toMatchObject({
      error: expect.stringMatching(/^n1 was sent "init" and did not answer .* flush it after every line$/),
    })
  })

  it.each([
    [
      'ends at once',
      "console.error('no config'); process.exit(3)",
      ' ended with exit code 3. The last it said on standard error: no config',
    ],
    [
      'ends midway',
      "answer = (m) => m.body.type === 'broadcast' ? process.kill(process.pid, 'SIGSEGV') : usual(m)",
      'n1 ended by signal SIGSEGV and said nothing on standard error',
    ],
    [
      'prints for people',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') console.log('got it') }",
      'n1 wrote got it to standard output, which is reserved for messages (one JSON object per line). Write logs to standard error',
    ],
    [
      'breaks off a character',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') say(Buffer.from([0xc3, 10])) }",
      'n1 wrote a line to standard output that is no UTF-8: a character in it is broken off or in another encoding',
    ],
    [
      'writes a line of 10 MB',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') process.stdout.write('x'.repeat(1e7)) }",
      'n1 wrote a line of more than 1,000,000 bytes to standard output; a message may have so many',
    ],
    [
      'answers twice',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') usual(m) }",
      'but it had already replied to request 1 from c1',
    ],
    [
      'sends to nobody',
      "answer = (m) => { usual(m); if (m.body.type === 'broadcast') send('n9', { type: 'x' }) }",
      'but there is no node "n9"',
    ],
  ])('is told what is wrong when it %s', async (_what, difference, sentence) => {
    const { end } = await ran(difference)
    expect(end.kind).toBe('threw')
    expect(end.kind === 'threw' && end.error).toContain(sentence)
  })

  it('loses its memory when it crashes, and is started again', async () => {
    const { events, end } = await ran('', {
      faults: [{ kind: 'crash', node: 'n1', at: 60, restartAt: 100 }],
      operations: [broadcast(0, 'n1', 7), request(200, 'n1', 'read')],
    })
    expect(end.kind).toBe('finished')
    expect(
      events.find((event) => event.kind === 'send' && event.src === 'n1' && event.body.type === 'read_ok'),
    ).toMatchObject({ body: { messages: [] } })
  })
})

it('a conversation with a process ends at the first request that gets no answer', async () => {
  const operations = [0, 1, 2].map((value) => ({ ...broadcast(10_000 * value, 'n1', value), timeoutMs: 50 }))
  const trace = await ran("answer = (message) => message.body.type === 'broadcast' || usual(message)", {
    operations,
  })
  expect(trace.events.filter(({ kind }) => kind === 'give-up')).toHaveLength(1)
})
