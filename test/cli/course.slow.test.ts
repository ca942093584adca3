import { copyFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { appendEntry } from '../../lib/course/workspace/journal.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import type { OwnComparison } from '../../lib/demos/compare/own-programs.ts'
import { expectSuccess, expectUsageError, gradeAsJson, runJson } from './in-process.ts'
import { createDirWithWorkspace, programPath, track } from './workbench.ts'

async function setUp() {
  const cwd = await createDirWithWorkspace()
  const workspace = { folder: join(cwd, 'gossip-workspace') }
  const getFile = (task: string) => taskFilePath(workspace, requireTask(track, task, cwd))
  const solve = (task: string) => copyFileSync(programPath(task, 'solution.ts'), getFile(task))
  const markPassed = (task: string) =>
    appendEntry(workspace, {
      kind: 'attempt',
      task,
      at: new Date(0).toISOString(),
      verdict: 'passed',
      stars: 0,
      seed: 1,
    })
  return { cwd, getFile, solve, markPassed }
}

it("opens a task with the learner's own program while it's passed and still runs", async () => {
  const { cwd, getFile, solve, markPassed } = await setUp()
  const getProgram = async () =>
    /^Demonstration with (.+)/m.exec(await expectSuccess('replay 1.2-problem', { cwd }))?.[1]
  solve('1.1')
  expect(await getProgram()).toBe('our solution to 1.1')
  markPassed('1.1')
  expect(await getProgram()).toBe('your program for 1.1')
  writeFileSync(getFile('1.1'), 'export default (')
  expect(await getProgram()).toBe('our solution to 1.1')
})

it('adds a row to compare --mine for each broadcast task that is passed', async () => {
  const { cwd, solve, markPassed } = await setUp()
  await expectUsageError('compare --mine', 'nothing-passed', cwd)
  for (const task of ['1.1', '1.2', '1.3', '2.2']) solve(task)
  for (const task of ['1.2', '1.3', '2.2']) markPassed(task)
  const { broadcasts }: OwnComparison = await runJson('compare --mine', { cwd })
  expect(broadcasts).toMatchObject([
    {
      task: '1.2',
      result: { costs: { faultFree: { messagesPerValue: 15 } }, idleMessages: 0, delivered: { restart: 0 } },
    },
    { task: '1.3', result: { delivered: { loss: 1, crash: 1, partition: 1 } } },
  ])
  const { loss, crash, partition } = broadcasts[0]?.result?.delivered ?? {}
  expect(Math.max(...[loss, crash, partition].map(Number))).toBeLessThan(1)
})

it("crashes the center of a tree in compare --mine, even if it isn't the busiest node", async () => {
  const { cwd, solve, markPassed } = await setUp()
  solve('3.1')
  markPassed('3.1')
  const { broadcasts }: OwnComparison = await runJson('compare --mine', { cwd })
  expect(broadcasts[0]?.result?.delivered.crash).toBeLessThan(0.5)
})

it('measures which updates each CRDT keeps in compare --mine', async () => {
  const { cwd, solve, markPassed } = await setUp()
  for (const task of ['4.1', '4.2', '4.3', '4.4', '4.5', '5.3', '5.4', '5.5', '5.6']) {
    solve(task)
    markPassed(task)
  }
  const { crdts, escrow }: OwnComparison = await runJson('compare --mine', { cwd })
  expect(crdts.map(({ task, result }) => [task, result?.partition?.kept, result?.reAdded])).toEqual([
    ['4.1', 10, undefined],
    ['4.2', 10, 0],
    ['4.3', 5, undefined],
    ['4.4', 10, undefined],
    ['4.5', 5, undefined],
    ['5.3', 10, 5],
    ['5.5', 10, undefined],
    ['5.6', 5, undefined],
  ])
  expect(escrow).toMatchObject([{ task: '5.4', result: { sold: 8, rejected: 12 } }])
})

it('says why compare --mine has no figures for a program that once passed', async () => {
  const { cwd, getFile, markPassed } = await setUp()
  for (const task of ['1.1', '1.2', '1.3', '1.4', '4.1']) markPassed(task)
  writeFileSync(getFile('1.1'), 'export default (')
  rmSync(getFile('1.2'))
  writeFileSync(getFile('1.3'), "export default () => { throw new Error('broken') }")
  const { broadcasts, crdts }: OwnComparison = await runJson('compare --mine', { cwd })
  expect([...broadcasts, ...crdts]).toMatchObject(
    ['build-error', 'missing', 'unfinished', expect.any(String), expect.any(String)].map((problem) => ({
      result: null,
      problem,
    })),
  )
})

it('ends the track with the last pass, in whatever order the tasks were solved', async () => {
  const { cwd, getFile, solve, markPassed } = await setUp()
  for (const { number } of track.tasks.slice(2)) markPassed(number)
  solve('1.1')
  copyFileSync(programPath('1.2', 'variants/stars.ts'), getFile('1.2'))
  expect((await gradeAsJson('1.2', { cwd })).report.debrief).toMatchObject({
    completesTrack: false,
    next: { number: '1.1' },
  })
  const ending = /You passed all 19 tasks, with 2 of \d+ stars/
  expect(await expectSuccess('grade 1.1', { cwd })).toMatch(ending)
  expect(await expectSuccess('grade 1.1', { cwd })).not.toMatch(ending)
  expect((await gradeAsJson('1.1', { cwd })).report.debrief?.completesTrack).toBe(true)
  expect(await expectSuccess('status', { cwd })).toMatch(ending)
})

it('ends the track once, if the last tasks are graded together', async () => {
  const { cwd, solve, markPassed } = await setUp()
  for (const { number } of track.tasks.slice(2)) markPassed(number)
  for (const task of ['1.1', '1.2']) solve(task)
  const output = await expectSuccess('grade 1.1 1.2', { cwd })
  expect(output.match(/You passed all 19 tasks/g)).toHaveLength(1)
})
