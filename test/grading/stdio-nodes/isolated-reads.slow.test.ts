import { assert, describe, expect, it } from 'vitest'
import { fuzz } from '../../../lib/grading/grade/fuzz.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import { replayAndConfirm, replayPlan } from '../../../lib/playground/play/replay-plan.ts'
import { createPlaygroundPlan } from '../../../lib/playground/play/setup.ts'
import { parseRunId } from '../../../lib/report/run-id.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { hasMissedChange } from '../../../lib/rules/checks/values/reads.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

/**
 * A node for 1.5. Values from peers wait for `apply`, and `onLine` runs after every message, including our reads.
 * `via` looks like a value that no read has returned, so the observer can't reuse its last read.
 */
async function createNode(onLine: string, retry = 'setTimeout(() => push(peer, message), 500)') {
  const source = `
    let id, neighbors, lastId = 0
    const values = new Set(), seen = new Set(), inbox = [], armed = new Set(), retries = new Map()
    const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
    const arm = (task, ms) => armed.has(task) || (armed.add(task), setTimeout(() => armed.delete(task) && task(), ms))
    const debounce = (task, ms) => (clearTimeout(task.timer), (task.timer = setTimeout(task, ms)))
    const log = () => console.error('busy')
    const apply = () => inbox.splice(0).forEach((value) => values.add(value))
    function push(peer, message) {
      send(peer, { type: 'gossip', message, via: id, msg_id: ++lastId })
      retries.set(lastId, ${retry})
    }
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      id = dest
      if (body.type === 'topology') neighbors = body.topology[id]
      if (body.type === 'broadcast') values.add(body.message)
      if (body.type === 'gossip') inbox.push(body.message)
      if (body.message !== undefined && !seen.has(body.message)) {
        seen.add(body.message)
        for (const peer of neighbors) if (peer !== src) push(peer, body.message)
      }
      if (body.type === 'gossip_ok') clearTimeout(retries.get(body.in_reply_to))
      else send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...(body.type === 'read' && { messages: [...values] }) })
      ${onLine}
    })`
  const options = await harness.createGradeOptions('1.5', source, 'node.cjs')
  const traces: Trace[] = []
  const sandbox: ProgramRunner = {
    run(bundle, plans, onTrace, runOptions) {
      const keepTrace = (trace: Trace, index: number) => {
        traces.push(trace)
        onTrace(trace, index)
      }
      return harness.sandbox.run(bundle, plans, keepTrace, runOptions)
    },
  }
  const listRepeats = () => traces.filter(({ plan }) => plan.isolatesReads)
  return { options: { ...options, sandbox }, traces, listRepeats }
}

const logAndBatch = 'arm(log, 10); arm(apply, 50)'
const retryTooFast = 'setTimeout(() => push(peer, message), 30)'
const runId = { task: '1.5', scenario: 'partitioned-line', seed: 1001, shrunk: false }

describe('a correct node whose input arms a timer that logs, and one that applies values', () => {
  it.each([
    ['10 ms and 50 ms', logAndBatch],
    ['0 ms and 200 ms', 'arm(log, 0); arm(apply, 200)'],
    ['a random time and 50 ms', 'arm(log, 5 * Math.random()); arm(apply, 50)'],
    [
      '10 ms each, one of which any input restarts',
      'clearTimeout(apply.t); setTimeout(log, 10); apply.t = setTimeout(apply, 10)',
    ],
    ['20 ms each, which any input restarts', 'debounce(log, 20); debounce(apply, 20)'],
  ])('passes a replay with delays of %s', async (_, onLine) => {
    const { options, listRepeats } = await createNode(onLine)
    expect((await replay(options, runId)).report.verdict).toBe('passed')
    expect(listRepeats()).not.toEqual([])
  })

  it('passes a grading, and its debrief isolates its reads too', async () => {
    // Each line leaves its own timer, whose delay is close to the batch's.
    const { options, listRepeats } = await createNode('setTimeout(log, 40); arm(apply, 50)')
    expect((await grade({ ...options, passed: new Map() })).report.verdict).toBe('passed')
    expect(listRepeats().map(({ plan }) => plan.scenario)).toContain('debrief')
  })

  it('has each value when its batch would end without our reads', async () => {
    const { options } = await createNode(logAndBatch)
    const { featuredRun } = await replay(options, runId)
    const run = new Run(featuredRun as Trace)
    const waits = run
      .events('learn')
      .filter(({ cause }) => run.trace.events[cause as number]?.kind === 'timer')
      .map(({ node, at }) =>
        run.events('deliver').some((other) => other.dest === node && Math.abs(at - other.at - 50) < 0.01),
      )
    expect(new Set(waits)).toEqual(new Set([true]))
  })

  it('passes fuzzing', async () => {
    const { options } = await createNode(logAndBatch)
    expect((await fuzz(options, { runs: 8 })).failure).toBeUndefined()
  })

  it("passes a playground's plan", async () => {
    const { options } = await createNode(logAndBatch)
    const plan = createPlaygroundPlan(options.grader, { seed: 1 })
    const writes = [2000, 2075].map((at) => ({
      at,
      client: 'c99',
      node: 'n1',
      body: { type: 'broadcast', message: at },
    }))
    const played = { ...plan, operations: [...plan.operations, ...writes], until: 12_000 }
    expect((await replayPlan(options.sandbox, options, played)).outcome.kind).toBe('diverged')
    expect((await replayAndConfirm(options.sandbox, options, played)).outcome.kind).toBe('agree')
  })
})

it('passes a node whose deadlines our reads multiply beyond the cap on timers', async () => {
  const { options, traces } = await createNode(
    "apply(); log.reads ??= 0; if (id === 'n1' && src === 'c0' && body.type === 'read' && ++log.reads < 4) for (let i = 0; i < 8000; i++) setTimeout(() => {}, 60_000)",
  )
  expect((await replay(options, runId)).report.verdict).toBe('passed')
  expect(traces[0]?.end).toMatchObject({ kind: 'capped', cap: 'timers' })
})

it.each([
  ['fails without a read that sets a timer', 'apply()', retryTooFast, 'violated', false],
  ['passes with skipped reads', 'apply(); arm(log, 10)', undefined, 'passed', true],
])("doesn't repeat a run that %s", async (_, onLine, retry, verdict, hasTimer) => {
  const { options, traces, listRepeats } = await createNode(onLine, retry)
  expect((await replay(options, runId)).report.verdict).toBe(verdict)
  expect(traces.some(({ end }) => 'hasReadSetTimer' in end)).toBe(hasTimer)
  expect(listRepeats()).toEqual([])
})

describe('a buggy node', () => {
  it('fails for its own bug, and not for the read that we skipped', async () => {
    const { options, traces } = await createNode(logAndBatch, retryTooFast)
    const { report } = await replay(options, runId)
    expect(hasMissedChange(new Run(traces[0] as Trace))).toBe(true)
    expect(report.verdict).toBe('violated')
    expect(report.checks.map(({ reason }) => reason)).not.toContain('read-has-extra-value')
  })

  it('fails if its batch ends after the deadline', async () => {
    const { options } = await createNode('arm(log, 10); arm(apply, 5500)')
    expect((await replay(options, runId)).report.verdict).toBe('violated')
  })

  it('gets no second try at its random choices, if it really missed a deadline', async () => {
    // One random peer each second is sometimes too slow for 5.5.
    const source = `
      let id, peers, batch
      const counts = {}, inbox = []
      const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
      const gossip = () => peers.length > 0 && send(peers[Math.floor(Math.random() * peers.length)], { type: 'counts', counts })
      function apply() {
        batch = undefined
        for (const [key, count] of inbox.splice(0).flatMap(Object.entries)) counts[key] = Math.max(counts[key] ?? 0, count)
      }
      require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line)
        batch ??= setTimeout(apply, 20 + 10 * Math.random())
        if (body.type === 'counts') return inbox.push(body.counts)
        if (body.type === 'init') (id = dest), (peers = body.node_ids.filter((peer) => peer !== id)), setInterval(gossip, 1000)
        const key = (body.delta < 0 ? '-' : '+') + id
        if (body.type === 'add') counts[key] = (counts[key] ?? 0) + Math.abs(body.delta)
        const value = Object.entries(counts).reduce((sum, [key, count]) => sum + (key[0] === '-' ? -count : count), 0)
        send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...(body.type === 'read' && { value }) })
      })`
    const options = await harness.createGradeOptions('5.5', source, 'node.cjs')
    const { report, featuredRun } = await replay(options, {
      task: '5.5',
      scenario: 'generated',
      seed: 1038,
      shrunk: false,
    })
    // The first run stands only if the repeat passed.
    expect(featuredRun?.plan).not.toHaveProperty('isolatesReads')
    expect(report.checks.flatMap(({ reason }) => reason ?? [])).toEqual(['wrong-total'])
  })

  it('fails fuzzing if only a read applies its values', async () => {
    const { options } = await createNode("arm(log, 10); if (body.type === 'read') arm(apply, 50)")
    const { failure } = await fuzz(options, { runs: 8 })
    expect(failure?.report.checks.flatMap(({ reason }) => reason ?? [])).toEqual(['depends-on-reads'])
  })

  it('fails the replay that its report offers, although shrinking can leave only a skipped read', async () => {
    const { options } = await createNode(logAndBatch, 'setTimeout(() => push(peer, message), 7000)')
    const { featuredRun, report } = await grade(options)
    const id = parseRunId(report.checks.find(({ replay }) => replay)?.replay ?? '')
    assert(featuredRun && id)
    expect((await replay(options, id, featuredRun.plan)).report.verdict).toBe('violated')
  })
})
