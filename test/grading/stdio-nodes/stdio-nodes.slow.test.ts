import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import { fuzz } from '../../../lib/grading/grade/fuzz.ts'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { formatExerciseCommand } from '../../../lib/render/wording/commands.ts'
import { reportSchema } from '../../../lib/report/report-schema.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { violatedReport } from '../../render/reports.ts'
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
async function gradeOn(number: string, scenarios: string[], changes: string) {
  const options = await createOptions(number, changes)
  const runs = planRuns(options.grader, 1).filter(
    ({ plan }) => plan.seed === 1001 && scenarios.includes(plan.scenario),
  )
  expect(runs).toHaveLength(scenarios.length)
  return (await gradeRuns(options, runs)).report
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

describe('the original exercise', () => {
  it.each([
    ['breaks a rule', 'getTargets = () => []', 'broadcast'],
    ['crashes', 'delete on.broadcast', 'broadcast'],
    ['passes', '', undefined],
  ])('is suggested only after a failure: a node that %s', async (_, changes, workload) => {
    const { originalExercise } = await gradeOn('1.1', ['line-of-5'], changes)
    expect(originalExercise?.test.workload).toBe(workload)
  })

  it("doesn't make a report from 1.2.0 unreadable", () => {
    const differences = { exercise: 'exercise 4', rules: [], test: { workload: 'g-counter' } }
    expect(reportSchema.parse({ ...violatedReport, differences })).toEqual(violatedReport)
  })

  it('is absent for a program that uses the node API', async () => {
    const options = await createOptions('1.1', '')
    const file = join(solutionsFolder(options.task), 'mistakes', 'ignores-topology.ts')
    const runs = planRuns(options.grader, 1).slice(0, 2)
    const { report } = await gradeRuns({ ...options, file }, runs)
    expect(report.checks.map(({ reason }) => reason)).toContain('not-a-neighbor')
    expect(report.originalExercise).toBeUndefined()
  })

  it.each([
    [undefined, '--bin main.go'],
    [['python3', '-u', 'node.py'], '--bin python3 -- -u node.py'],
  ])('suggests a test command for the command line %j', (commandLine, expected) => {
    const exercise = {
      name: '',
      test: { workload: 'broadcast', timeLimit: 20, rate: 10 },
      ...(commandLine && { commandLine }),
    }
    expect(formatExerciseCommand(exercise, 'main.go')).toBe(
      `npx workbench test -w broadcast --time-limit 20 --rate 10 ${expected}`,
    )
  })
})
