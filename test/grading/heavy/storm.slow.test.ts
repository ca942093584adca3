import { expect, it } from 'vitest'
import { runForTable } from '../../../lib/demos/table-run.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import { describeVerdict } from '../../../lib/render/wording/verdict-wording.ts'
import { findLeadingCheck } from '../../../lib/report/report.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness(1)

const noDedup = `export default function (node) {
  const seen = new Set()
  let nb = []
  node.on('topology', ({ topology }) => { nb = topology[node.id] ?? []; return { type: 'topology_ok' } })
  node.on('broadcast', ({ message }, { src }) => {
    seen.add(message)
    for (const n of nb) if (n !== src) node.send(n, { type: 'broadcast', message })
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}`
const echo = noDedup.replace('if (n !== src) ', '')

it('draws missing deduplication as one lap of the smallest ring, with the line that forwards', async () => {
  const { report } = await grade(await harness.createGradeOptions('1.1', noDedup))
  expect(report).toMatchObject({ verdict: 'violated', fatalError: '', mistakes: [{ slug: 'no-dedup' }] })
  expect(report.overBudget).toBeUndefined()
  expect(report.notes).toBeUndefined()
  expect(findLeadingCheck(report)).toMatchObject({ id: 'quiescence', size: { nodes: 3, requests: 1 } })
  const { events = [], opensOn = 0 } = report.explanation ?? {}
  const links = events.flatMap(({ arrow }) => (arrow ? [[arrow.from, arrow.to]] : []))
  const [a, b, c] = links.map(([from]) => from)
  expect(links).toEqual([
    [a, b],
    [b, c],
    [c, a],
    [a, b],
  ])
  expect(events[opensOn]?.calls?.[0]?.keyLine.line).toBe(7)
})

it("shrinks a storm in a task that doesn't require silence, and its low cap fails no other program", async () => {
  const options = await harness.createGradeOptions('1.2', echo)
  const { report, featuredRun } = await grade(options)
  const storm = { id: 'protocol', reason: 'message-storm', size: { nodes: 2 } }
  expect(findLeadingCheck(report)).toMatchObject(storm)

  const plan = featuredRun?.plan as Plan
  const replayWith = async (source: string) => {
    const id = { task: '1.2', scenario: plan.scenario, seed: plan.seed, shrunk: true }
    return replay(await harness.createGradeOptions('1.2', source), id, plan)
  }
  const chatty = noDedup.replace(
    'let nb = []',
    "let nb = []; node.every(10, () => node.send(node.peers[0], { type: 'ping' }))",
  )
  expect((await replayWith(chatty)).featuredRun?.end.kind).toBe('finished')
  const throwing = echo
    .replace('let nb = []', 'let nb = [], calls = 0')
    .replace('seen.add', "if (++calls > 50) throw new Error('late'); seen.add")
  expect((await replayWith(throwing)).report.verdict).toBe('threw')
})

it('names the storm when it keeps a table from being drawn', async () => {
  const run = await runForTable(await harness.createGradeOptions('1.1', echo), 1, harness.sandbox)
  const headline = run.kind === 'error' && describeVerdict({ ...run.error, checks: [], durationMs: 0 })
  expect(headline).toBe('The program caused a message storm.')
})
