import { describe, expect, it } from 'vitest'
import { addDifferences, testOriginalExercise } from '../../../lib/grading/grade/amend-result.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { judgeRuns } from '../../../lib/grading/grade/judge.ts'
import { buildGradeResult } from '../../../lib/grading/grade/result.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { breaksOnlyAddedRules, type OriginalExercise } from '../../../lib/rules/original-exercise/exercise.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

/** Messages without a handler are ignored. */
const baseNode = `
let id, ids = [], nextId = 0
const pending = new Map()
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
const call = (dest, body) =>
  new Promise((resolve) => { pending.set(++nextId, resolve); send(dest, { ...body, msg_id: nextId }) })
const gossipEvery = (ms, getBody) =>
  setInterval(() => ids.forEach((peer) => peer !== id && send(peer, getBody())), ms)
const on = { init(body, reply) { id = body.node_id; ids = body.node_ids; reply() } }
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  if (body.in_reply_to !== undefined) return pending.get(body.in_reply_to)?.(body)
  on[body.type]?.(body, (fields) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields }))
})
`

/** Grades one run of each scenario, and then tests the original exercise. */
async function gradeOn(number: string, scenarios: string[], handlers: string) {
  const options = await harness.createGradeOptions(number, `${baseNode};${handlers}`, 'node.cjs')
  const runs = planRuns(options.grader, 1).filter(
    ({ plan }) => plan.seed === 1001 && scenarios.includes(plan.scenario),
  )
  expect(runs).toHaveLength(scenarios.length)
  // The exercise's test runs on ten seeds, so a lower rate saves most of this file's time.
  const original = options.grader.original as OriginalExercise
  const grader = { ...options.grader, original: { ...original, test: { ...original.test, rate: 5 } } }
  const job = await buildJob({ ...options, grader }, runs)
  const judgment = await judgeRuns(job)
  const result = addDifferences(job, judgment, buildGradeResult(job, judgment))
  const { differences, mistakes } = (await testOriginalExercise(job, judgment, result)).report
  return {
    passes: differences && breaksOnlyAddedRules(differences),
    rules: differences?.rules.map(({ id }) => id).sort(),
    mistakes,
  }
}

describe("a node for Maelstrom's g-set workload", () => {
  const set = `const set = new Set()
    on.add = ({ element }, reply) => { set.add(element); reply() }
    on.read = (body, reply) => reply({ value: [...set] })
    on.state = ({ state = [] }) => state.forEach((element) => set.add(element));`
  const gossip = (type: string, ms = 500) =>
    `gossipEvery(${ms}, () => ({ type: '${type}', state: [...set] }));`
  const grade = (changes: string) => gradeOn('4.1', ['script', 'partition'], set + changes)

  it.each([
    ['ignores "merge"', gossip('state')],
    ['exits on "merge"', `${gossip('state')} on.merge = () => process.exit(1)`],
    ['calls its own gossip "merge"', `${gossip('merge')} on.merge = on.state`],
    [
      'acks its own "merge"',
      `${gossip('merge')} on.merge = (body, reply) => { on.state(body); if (body.msg_id) reply() }`,
    ],
  ])('passes its test, with both differences, if it %s', async (_, changes) => {
    expect(await grade(changes)).toMatchObject({ passes: true, rules: ['extra-requests', 'read-field'] })
  })

  it('is told only about the read field if it handles "merge"', async () => {
    const merges = 'on.merge = ({ elements }, reply) => { on.state({ state: elements }); reply() }'
    expect(await grade(gossip('state') + merges)).toMatchObject({ passes: true, rules: ['read-field'] })
  })

  it('is told about the deadline if it gossips rarely', async () => {
    expect(await grade(gossip('state', 8000))).toMatchObject({
      passes: true,
      rules: ['convergence-deadline', 'extra-requests', 'read-field'],
    })
  })

  it('fails its test if it never gossips', async () => {
    expect(await grade('')).toMatchObject({ passes: false, rules: ['extra-requests', 'read-field'] })
  })
})

describe("a node for Fly.io's exercise 4", () => {
  const onService = `let mine = 0
    on.add = async ({ delta }, reply) => { await call('seq-kv', { type: 'write', key: id, value: (mine += delta) }); reply() }
    on.read = async (body, reply) => {
      await refresh()
      const totals = await Promise.all(ids.map((key) => call('seq-kv', { type: 'read', key })))
      reply({ value: totals.reduce((sum, { value = 0 }) => sum + value, 0) })
    }
    let refresh = () => call('seq-kv', { type: 'write', key: 'fresh-' + id, value: nextId });`
  const growOnly = `const counts = {}
    on.add = ({ delta }, reply) => { counts[id] = (counts[id] ?? 0) + delta; reply() }
    on.read = (body, reply) => reply({ value: Object.values(counts).reduce((a, b) => a + b, 0) })
    on.state = (body) => { for (const key in body.counts) counts[key] = Math.max(counts[key] ?? 0, body.counts[key]) };`
  const gossip = (ms: number) => `gossipEvery(${ms}, () => ({ type: 'state', counts }))`

  it.each([
    [true, 'keeps its count in seq-kv', ''],
    [
      true,
      'waits for seq-kv before it replies to "init"',
      'const { init } = on; on.init = (body, reply) => init(body, () => refresh().then(() => reply()))',
    ],
    [
      false,
      'loses its count in seq-kv',
      'const { add } = on; on.add = (body, reply) => { mine = 0; add(body, reply) }',
    ],
  ])('passes its test (%s), and gets no diagnosis, if it %s', async (passes, _, changes) => {
    expect(await gradeOn('5.5', ['increments', 'partition'], onService + changes)).toEqual({
      passes,
      rules: ['no-services'],
      mistakes: [],
    })
  })

  it.each([
    ['negative-deltas', 'up-and-down', 500],
    ['convergence-deadline', 'increments', 8000],
  ])('passes its test as a G-Counter, apart from %s', async (rule, scenario, ms) => {
    expect(await gradeOn('5.5', [scenario], growOnly + gossip(ms))).toMatchObject({
      passes: true,
      rules: [rule],
    })
  })

  it('has no differences if it never gossips', async () => {
    expect((await gradeOn('5.5', ['increments'], growOnly)).rules).toBeUndefined()
  })
})
