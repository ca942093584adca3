import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import {
  gradeInRealTime,
  planRealTimeRuns,
} from '../../../lib/extras/maelstrom/grading/grade-in-real-time.ts'
import { isExplorable } from '../../../lib/grading/explore/explore.ts'
import { addDifferences, testOriginalExercise } from '../../../lib/grading/grade/amend-result.ts'
import { exploreProgram } from '../../../lib/grading/grade/explore-program.ts'
import { fuzz } from '../../../lib/grading/grade/fuzz.ts'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { judgeRuns } from '../../../lib/grading/grade/judge.ts'
import { buildGradeResult } from '../../../lib/grading/grade/result.ts'
import { formatExerciseCommand } from '../../../lib/render/wording/commands.ts'
import { describeExerciseResults, describeVerdict } from '../../../lib/render/wording/verdict-wording.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { breaksOnlyAddedRules } from '../../../lib/rules/original-exercise/exercise.ts'
import { bundleProgram } from '../../../lib/runtime/build/bundle.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

/** A flooding node that, like most Go nodes, exits on a string or an unknown message type. Tests replace its parts. */
const baseNode = `
let id, ids = [], neighbors = []
const seen = []
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
const store = (value) => {
  if (!Number.isInteger(value) || value < 0) process.exit(1)
  return !seen.includes(value) && seen.push(value) > 0
}
const gossipEvery = (ms, getPeers) =>
  setInterval(() => getPeers().forEach((peer) => send(peer, { type: 'state', values: seen })), ms)
let getTargets = () => neighbors
const on = {
  init(body, reply) { id = body.node_id; ids = body.node_ids.filter((other) => other !== id); reply() },
  topology(body, reply) { neighbors = body.topology[id]; reply() },
  read: (body, reply) => reply({ messages: seen.length > 0 ? seen : null }),
  state: ({ values }) => values.forEach(store),
  broadcast({ message, msg_id }, reply) {
    if (store(message)) for (const peer of getTargets()) send(peer, { type: 'broadcast', message })
    if (msg_id !== undefined) reply()
  },
}
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  if (!on[body.type]) process.exit(1)
  on[body.type](body, (fields) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields }))
})
`
const gossips = 'gossipEvery(1000, () => ids)'

const createOptions = (number: string, changes: string) =>
  harness.createGradeOptions(number, `${baseNode};${changes}`, 'node.cjs')

/** Grades one run of each scenario. */
async function gradeOn(number: string, scenarios: string[], changes: string, testsOriginal = false) {
  const options = await createOptions(number, changes)
  const runs = planRuns(options.grader, 1).filter(
    ({ plan }) => plan.seed === 1001 && scenarios.includes(plan.scenario),
  )
  expect(runs).toHaveLength(scenarios.length)
  const job = await buildJob(options, runs)
  const judgment = await judgeRuns(job)
  const result = addDifferences(job, judgment, buildGradeResult(job, judgment))
  return (testsOriginal ? await testOriginalExercise(job, judgment, result) : result).report
}

describe('a node that accepts only integers', () => {
  it('passes every required check of 1.1', async () => {
    const { report } = await harness.grade(baseNode, 'node.cjs')
    expect(report.verdict).toBe('passed')
    expect(report.checks.filter(({ required, status }) => required && status !== 'passed')).toEqual([])
  })

  it('passes 1.5', async () => {
    const report = await gradeOn('1.5', ['partitioned-line', 'partitioned-mesh', 'lossy-grid'], gossips)
    expect(report).toMatchObject({ verdict: 'passed', mistakes: [] })
  })

  it('is told about a duplicate, and not about value types', async () => {
    const { checks } = await gradeOn(
      '1.1',
      ['one-node'],
      'on.broadcast = ({ message }, reply) => { seen.push(message); reply() }',
    )
    expect(checks.filter(({ status }) => status === 'failed').map(({ reason }) => reason)).toEqual([
      'duplicate-value',
    ])
  })

  it('passes 4.1 without a handler for topology', async () => {
    const set = `delete on.topology; ${gossips}
      on.add = ({ element }, reply) => { store(element); reply() }
      on.merge = ({ elements }, reply) => { elements.forEach(store); reply() }
      on.read = (body, reply) => reply({ elements: seen })`
    expect(await gradeOn('4.1', ['script', 'fault-free'], set)).toMatchObject({ verdict: 'passed' })
  })

  it('gets integers from the fuzzer', async () => {
    const options = await createOptions('2.5', 'on.gossip_stats = (body, reply) => reply()')
    const { failure } = await fuzz({ ...options, shrinkSignal: AbortSignal.abort() }, { runs: 1 })
    expect(failure?.report.verdict).toBe('violated')
  })

  it('gets integers from the model checker', async () => {
    const { grader, ...options } = await createOptions('1.1', '')
    if (!isExplorable(grader)) throw new Error('Task 1.1 must be explorable')
    const result = await exploreProgram({ ...options, grader }, { nodes: 2, values: 2 }, () => {})
    expect(result.exploration?.finished).not.toHaveLength(0)
    expect(result.gradeResult).toBeUndefined()
  })
})

it("doesn't blame the retries of a node that converges but rejects a request", async () => {
  const retries = `const pending = new Set(); let nextId = 0, requests = 0
    function forward(peer, message, msg_id = ++nextId, attempt = 1) {
      pending.add(msg_id); send(peer, { type: 'broadcast', message, msg_id })
      setTimeout(() => pending.has(msg_id) && forward(peer, message, msg_id, attempt + 1), Math.min(attempt, 4) * 1000)
    }
    on.broadcast_ok = ({ in_reply_to }) => pending.delete(in_reply_to)
    on.broadcast = ({ message }, reply) => {
      if (message % 2 === 0) return reply({ type: 'error', code: 13 })
      if (store(message)) for (const peer of neighbors) forward(peer, message)
      reply()
    }`
  expect(await gradeOn('1.5', ['partitioned-line'], retries)).toMatchObject({
    verdict: 'violated',
    mistakes: [],
  })
})

it('catches a node whose IDs collide for two broadcasts at the same instant', async () => {
  const dedupsByTime = `const floods = new Set()
    on.broadcast = ({ message, msg_id, flood = id + Date.now() }, reply) => {
      if (msg_id !== undefined) { store(message); reply() } else if (floods.has(flood)) return
      floods.add(flood); store(message)
      for (const peer of neighbors) send(peer, { type: 'broadcast', message, flood })
    }`
  const { checks } = await gradeOn('1.1', ['mesh-25'], dedupsByTime)
  expect(checks.map(({ reason }) => reason)).toContain('value-missing')
})

describe('the difference from the original exercise', () => {
  const onlyGossips = 'getTargets = () => [];'
  it.each([
    ['node-ids', '1.5', 'partitioned-line', "getTargets = () => ['n0']"],
    ['neighbors-only', '1.1', 'line-of-5', 'getTargets = () => ids'],
    ['no-services', '1.1', 'line-of-5', "getTargets = () => ['lin-kv']"],
    ['periodic-gossip', '1.1', 'line-of-5', 'gossipEvery(500, () => neighbors)'],
    ['periodic-gossip', '1.1', 'mesh-25', `${onlyGossips} gossipEvery(200, () => neighbors)`],
    ['message-budget', '1.1', 'line-of-5', 'getTargets = () => [...neighbors, ...neighbors]'],
    [
      'one-way-acks',
      '1.1',
      'line-of-5',
      `const { broadcast } = on; on.broadcast_ok = () => {}
      on.broadcast = (body, reply) => broadcast({ ...body, msg_id: 1 }, reply)`,
    ],
    [
      'repeated-values',
      '1.1',
      'one-node',
      'const { broadcast } = on; on.broadcast = (body, reply) => seen.includes(body.message) || broadcast(body, reply)',
    ],
    [
      'repeated-values',
      '1.1',
      'one-node',
      'on.broadcast = ({ message }, reply) => { seen.push(message); reply() }',
    ],
    [
      'local-reads',
      '1.1',
      'line-of-5',
      'const { read } = on; on.read = (body, reply) => setTimeout(() => read(body, reply), 20)',
    ],
    ['retry-budget', '1.5', 'partitioned-at-startup', 'gossipEvery(40, () => neighbors)'],
    ['convergence-deadline', '1.5', 'partitioned-line', `${onlyGossips} gossipEvery(3000, () => neighbors)`],
    [
      'reply-deadline',
      '1.5',
      'partitioned-at-startup',
      `${gossips}; on.broadcast = ({ message }, reply) => { store(message); setTimeout(reply, 1500) }`,
    ],
    ['extra-requests', '2.5', 'mesh-5', ''],
    ['extra-requests', '2.5', 'mesh-5', 'on.gossip_stats = () => {}'],
    [
      'read-field',
      '4.1',
      'script',
      'on.add = on.merge = (body, reply) => reply(); on.read = (body, reply) => reply({ value: seen })',
    ],
  ])('is %s in %s, scenario %s', async (id, task, scenario, changes) => {
    expect((await gradeOn(task, [scenario], changes)).differences?.rules[0]?.id).toBe(id)
  })

  it.each([
    ['never forwards', '1.1', 'line-of-5', onlyGossips],
    ['never retries', '1.5', 'partitioned-line', ''],
    [
      'crashes on a broadcast',
      '2.5',
      'mesh-5',
      'on.broadcast = () => process.exit(1); on.gossip_stats = (body, reply) => reply()',
    ],
    [
      'has no deduplication',
      '1.1',
      'line-of-5',
      `on.broadcast = ({ message, msg_id }, reply) => {
        store(message)
        for (const peer of neighbors) send(peer, { type: 'broadcast', message })
        if (msg_id !== undefined) reply()
      }`,
    ],
  ])('is absent for a node that %s', async (_, task, scenario, changes) => {
    const { verdict, differences } = await gradeOn(task, [scenario], changes)
    expect(verdict).not.toBe('passed')
    expect(differences).toBeUndefined()
  })

  it.each([
    [true, 'getTargets = () => ids'],
    [false, 'getTargets = () => ids.slice(1)'],
    // Only the exercise's test has a node n0, and only the task has a node n5, so each shows one of these bugs.
    [false, "getTargets = () => ids.filter((peer) => peer !== 'n0')"],
    [false, "getTargets = () => ids.filter((peer) => peer !== 'n5')"],
  ])(
    'blames only the added rules (%s) for a node that appends repeats and has %s',
    async (passes, targets) => {
      const appends = `on.broadcast = ({ message, msg_id }, reply) => {
      seen.push(message)
      if (msg_id === undefined) return
      for (const peer of getTargets()) send(peer, { type: 'broadcast', message })
      reply()
    }`
      const report = await gradeOn('1.1', ['late-duplicates'], `${targets}; ${appends}`, true)
      expect(report.differences && breaksOnlyAddedRules(report.differences)).toBe(passes)
      expect(describeVerdict(report).includes('exercise 3b passed')).toBe(passes)
    },
  )

  const sendsDirectly = `on.broadcast = ({ message }, reply) => {
    store(message)
    for (const peer of ids) send(peer, { type: 'state', values: [message] })
    reply()
  }`
  const ignoresExtras = 'on.configure = on.gossip_stats = () => {}'

  it.each([
    ['crashes on', ''],
    ['ignores', ignoresExtras],
  ])("passes 3d's test for a node that %s the task's extra requests", async (_, extras) => {
    // Under this load, full-state gossip between all pairs takes most of a minute to simulate.
    const repairsThroughHub = "gossipEvery(1000, () => (id === 'n1' ? ids : ['n1']))"
    const changes = `${sendsDirectly}; ${repairsThroughHub}; ${extras}`
    const report = await gradeOn('2.5', ['mesh-5', 'configured', 'partition'], changes, true)
    expect(report.verdict).not.toBe('passed')
    expect(describeVerdict(report)).toMatch(/exercise 3d passed on 2 of 2 runs/)
  })

  it.each([
    ['never repairs a partition', 'partition', sendsDirectly],
    ['is too slow for 3d', 'load', ''],
  ])('reports that a node without the extra requests also %s', async (_, scenario, changes) => {
    const { differences } = await gradeOn('2.5', ['mesh-5', scenario], changes, true)
    expect(differences).toMatchObject({ otherFailure: expect.any(String) })
    expect(differences && breaksOnlyAddedRules(differences)).toBe(false)
  })

  /** Grades like `--bin`, which skips the task's load, but on simulated runs that claim to be `lateMs` late. */
  async function gradeAsProcesses(changes: string, lateMs: number) {
    const options = await createOptions('2.5', changes)
    const bundled = await bundleProgram(options.file)
    if (bundled.kind !== 'built') throw new Error('The node must build')
    const run = async (plans: Plan[]) =>
      (await runBundle(options.sandbox, bundled.bundle, plans)).map((trace) => ({
        trace,
        lateMs: { p99: lateMs, max: lateMs },
      }))
    const runs = planRealTimeRuns(options.grader, 1).slice(0, 1)
    const { report } = await gradeInRealTime(
      { ...options, commandLine: ['node'], date: () => 0, diagnoseStorm: async (trace) => trace },
      run,
      runs,
    )
    return [
      describeVerdict(report),
      ...(report.differences ? describeExerciseResults(report.differences) : []),
    ].join(' ')
  }

  const batchesThroughHub = `getTargets = () => []
    let sent = 0
    setInterval(() => {
      const [hub] = [id, ...ids].sort()
      const values = seen.slice(sent)
      sent = seen.length
      if (values.length > 0) for (const peer of id === hub ? ids : [hub]) send(peer, { type: 'state', values })
    }, 400)`

  it.each([
    [
      'meets only 3e',
      batchesThroughHub,
      0,
      /measured [\d.]+ messages.*misses the limits of 3d.*meets the limits of 3e/,
    ],
    ['ran on a busy machine', sendsDirectly, 900, /weren't measured for 3d and 3e/],
    [
      'loses values in a partition',
      sendsDirectly,
      0,
      /failed with seed 1 and --nemesis partition.*meets the limits of 3d/,
    ],
  ])("doesn't headline a pass of 3d for a real process that %s", async (_, changes, lateMs, expected) => {
    const text = await gradeAsProcesses(changes, lateMs)
    expect(text).not.toMatch(/this task adds\. The test .* passed/)
    expect(text).toMatch(expected)
  })

  it('is absent for a program that uses the node API', async () => {
    const options = await createOptions('1.1', '')
    const file = join(solutionsFolder(options.task), 'mistakes', 'ignores-topology.ts')
    const runs = planRuns(options.grader, 1).slice(0, 2)
    const { report } = await gradeRuns({ ...options, file }, runs)
    expect(report.checks.map(({ reason }) => reason)).toContain('not-a-neighbor')
    expect(report.differences).toBeUndefined()
  })

  it.each([
    [undefined, '--bin main.go'],
    [['python3', '-u', 'node.py'], '--bin python3 -- -u node.py'],
  ])('suggests a test command for the command line %j', (commandLine, expected) => {
    const difference = {
      exercise: '',
      rules: [],
      test: { workload: 'broadcast', timeLimit: 20, rate: 10 },
      ...(commandLine && { commandLine }),
    }
    expect(formatExerciseCommand(difference, 'main.go')).toBe(
      `npx workbench test -w broadcast --time-limit 20 --rate 10 ${expected}`,
    )
  })
})
