import { expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/4-batching/grader/grader.ts'
import treeFailure from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/grader/grader.ts'
import lww from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import {
  findOmittedRuns,
  findPartlyTestedChecks,
  findUninjectedFaults,
  planRealTimeRuns,
  toRealTimeGrader,
} from '../../../../lib/extras/maelstrom/grading/grade-in-real-time.ts'
import { loadGrader } from '../../../../lib/rules/grader/load-grader.ts'
import { loadTask } from '../../../runtime/sandbox/harness.ts'

it('plans at least one real-time run for every task', async () => {
  for (const task of allTasks(loadTrack(findPackageRoot())))
    expect(planRealTimeRuns(await loadGrader(findPackageRoot(), task), 1), task.number).not.toEqual([])
})

it.each([
  ['linux', true],
  ['win32', false],
] as const)('on %s, either runs the scenarios with pauses or reports them', (platform, canPause) => {
  const faults = planRealTimeRuns(treeFailure, 1, platform).flatMap(({ plan }) => plan.faults)
  expect(faults.some(({ kind }) => kind === 'pause')).toBe(canPause)
  expect(findUninjectedFaults(treeFailure, 1, platform).includes('pause')).toBe(!canPause)
})

it('reports only the faults that a task uses', () => {
  expect(findUninjectedFaults(lww, 1, 'linux')).toEqual(['clock-skew'])
  expect(findUninjectedFaults(grader, 1, 'win32')).toEqual([])
})

it('disables diagnoses that need exact timing', () => {
  const { mistakes } = toRealTimeGrader(grader)
  const disabled = grader.mistakes.filter((mistake) => !mistakes.includes(mistake))
  expect(disabled.map(({ slug }) => slug)).toEqual(['timer-reset-starvation'])
})

it('reports the scenarios and the generated runs that it leaves out', async () => {
  const { grader: healing } = await loadTask('1.5')
  const find = (name: string) => healing.scenarios.find((scenario) => scenario.name === name)
  const runs = planRealTimeRuns(healing, 1)
  const omitted = findOmittedRuns(healing, runs)
  for (const { scenario } of runs) expect(omitted.titles).not.toContain(scenario.title)
  expect(omitted).toEqual({
    titles: expect.arrayContaining([find('lossy-grid')?.title, find('mid-exchange')?.title]),
    limits: expect.arrayContaining([expect.stringContaining('values')]),
    generatedRuns: (find('generated')?.seeds ?? 0) - 1,
  })
})

it.each([
  // 4.1's permutations take 32 nodes.
  ['4.1', ['merge-laws']],
  ['0.1', []],
])("doesn't count the checks of %s whose own scenarios it leaves out", async (task, ids) => {
  const { grader: taskGrader } = await loadTask(task)
  expect([...findPartlyTestedChecks(taskGrader, planRealTimeRuns(taskGrader, 1))]).toEqual(ids)
})
