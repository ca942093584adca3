import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { mistakeFile } from '../../../lib/course/study/key-mistakes.ts'
import { isExplorable } from '../../../lib/grading/explore/explore.ts'
import { exploreProgram } from '../../../lib/grading/grade/explore-program.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import type { GradeResult } from '../../../lib/grading/grade/result.ts'
import type { Mistake } from '../../../lib/rules/mistakes/mistake.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness(2)
const { task, grader } = await harness.createGradeOptions('1.5')
const source = readFileSync(mistakeFile(task, 'fire-and-forget'), 'utf8')
const options = await harness.createGradeOptions('1.5', source)

async function explore(mistakes: Mistake[], program = options): Promise<GradeResult> {
  if (!isExplorable(grader)) throw new Error('Task 1.5 must be explorable')
  const { gradeResult } = await exploreProgram({ ...program, grader: { ...grader, mistakes } }, {}, () => {})
  return gradeResult as GradeResult
}

/** Blames every failing run with an accepted number of nodes. */
const createMistake = (accepts: (nodes: number) => boolean): Mistake => ({
  slug: 'any',
  title: '',
  cause: '',
  fix: '',
  evidence: (run) => (accepts(run.nodes.length) ? [{ text: '', events: run.events('learn') }] : []),
})

it("builds explore's diagnosis on the run that it shows", async () => {
  const { report, featuredRun } = await explore([createMistake(() => true)])
  const { scenario, seed } = featuredRun?.plan ?? {}
  expect(report.mistakes).toMatchObject([{ scenario, seed, size: { nodes: 2 } }])
})

it("doesn't borrow a diagnosis that only other runs show", async () => {
  const { report } = await explore([createMistake((nodes) => nodes > 2)])
  expect(report).toMatchObject({ verdict: 'violated', mistakes: [] })
})

it('lets other runs refute a diagnosis', async () => {
  const { report } = await explore([
    { ...createMistake(() => true), isRefutedBy: (run) => run.nodes.length > 2 },
  ])
  expect(report).toMatchObject({ verdict: 'violated', mistakes: [] })
})

it('gives explore the same steps as a replay, with the counterfactual', async () => {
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
  const { report, featuredRun } = await explore([], program)
  const plan = featuredRun?.plan as Plan
  const id = { task: task.number, scenario: plan.scenario, seed: plan.seed, shrunk: false }
  const replayed = await replay({ ...program, grader: { ...grader, mistakes: [] } }, id, plan)
  expect(report.checks).toEqual(replayed.report.checks)
  expect(report.checks.flatMap(({ steps = [] }) => steps).filter(({ passesIf }) => passesIf)).toHaveLength(1)
})
