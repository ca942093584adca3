import { expect, it } from 'vitest'
import { toBurstPlan } from '../../../../lib/extras/maelstrom/workloads/bursts.ts'
import { judgeRaceRun } from '../../../../lib/extras/maelstrom/workloads/race-check.ts'
import { createPlan, read, runPlan } from '../../../support/run.ts'

it.each([
  { stall: 'covers only one burst', from: 2000, to: 2600, lateMs: 600, kind: 'no-race' },
  { stall: 'merges most bursts', from: 200, to: 2800, lateMs: 2600, kind: 'unfinished' },
  { stall: 'outlasts the run', from: 1500, to: 9000, lateMs: 7500, kind: 'unfinished' },
  { stall: "is the program's own", from: 200, to: 2800, lateMs: 0, kind: 'no-race' },
])('a race check is $kind if a stall $stall', ({ from, to, lateMs, kind }) => {
  const plan = toBurstPlan([createPlan({ nodes: ['n1'], operations: [read(0, 'n1')] })])
  const { trace } = runPlan((node) => node.on('read', () => ({ type: 'read_ok' })), {
    ...plan,
    faults: [{ kind: 'pause', node: 'n1', from, to }],
  })
  expect(judgeRaceRun({ trace, lateMs: { p99: 0, max: lateMs } }, 'main.go').kind).toBe(kind)
})
