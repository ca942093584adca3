import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { broadcastDefaults, definePlans, lineTopology } from '#scenarios'
import { mistakeFile } from '../../../lib/course/study/key-mistakes.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import type { GradeResult } from '../../../lib/grading/grade/result.ts'
import type { Mistake } from '../../../lib/rules/mistakes/mistake.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness(2)
const { task, grader } = await harness.createGradeOptions('1.5')
const source = readFileSync(mistakeFile(task, 'fire-and-forget'), 'utf8')
const options = await harness.createGradeOptions('1.5', source)

/** Replays a run of two nodes, in which the first message is lost. */
function replayLoss(mistakes: Mistake[], program = options): Promise<GradeResult> {
  const id = { task: task.number, scenario: 'partitioned-line', seed: 1, shrunk: false }
  const draft = definePlans(broadcastDefaults)({
    nodes: ['n1', 'n2'],
    topology: lineTopology(2),
    requests: [{ at: 100, node: 'n1', body: { type: 'broadcast', message: 4242 } }],
    readAt: 6000,
  })
  const plan: Plan = { ...draft, scenario: id.scenario, seed: id.seed, deliveryDelays: { 'n1>n2#1': [] } }
  return replay({ ...program, grader: { ...grader, mistakes } }, id, plan)
}

/** Blames every failing run with an accepted number of nodes. */
const createMistake = (accepts: (nodes: number) => boolean): Mistake => ({
  slug: 'any',
  title: '',
  cause: '',
  fix: '',
  evidence: (run) => (accepts(run.nodes.length) ? [{ text: '', events: run.events('learn') }] : []),
})

it("builds a replay's diagnosis on the run that it shows", async () => {
  const { report, featuredRun } = await replayLoss([createMistake(() => true)])
  const { scenario, seed } = featuredRun?.plan ?? {}
  expect(report.mistakes).toMatchObject([{ scenario, seed, size: { nodes: 2 } }])
})

it("doesn't borrow a diagnosis that only other runs show", async () => {
  const { report } = await replayLoss([createMistake((nodes) => nodes > 2)])
  expect(report).toMatchObject({ verdict: 'violated', mistakes: [] })
})

it('lets other runs refute a diagnosis', async () => {
  const { report } = await replayLoss([
    { ...createMistake(() => true), isRefutedBy: (run) => run.nodes.length > 2 },
  ])
  expect(report).toMatchObject({ verdict: 'violated', mistakes: [] })
})

it('adds the counterfactual to the steps of a replay', async () => {
  // A counterfactual is never about a message that carries the value, so this program depends on another one.
  const send = "node.send(neighbor, { type: 'broadcast', message })"
  const program = await harness.createGradeOptions(
    '1.5',
    source.replace(
      send,
      `node.rpc(neighbor, { type: 'read' }).then(() => node.every(500, () => ${send}), () => {})`,
    ),
    'asks-first.ts',
  )
  const { report } = await replayLoss([], program)
  expect(report.checks.flatMap(({ steps = [] }) => steps).filter(({ passesIf }) => passesIf)).toHaveLength(1)
})
