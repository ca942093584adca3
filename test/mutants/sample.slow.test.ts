import { expect, it } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'
import type { Defect, SourceEdit } from './defects/defect.ts'
import { defects } from './defects/index.ts'
import { readCells } from './matrix/cells.ts'
import { createJudge } from './matrix/judge.ts'

const { sandbox } = await setUpHarness()

async function judgeCell(task: string, defect: Defect) {
  const judge = await createJudge(sandbox, resolveTask(task, { cwd: process.cwd() }), 1)
  return (await judge(defect, readCells())).cell
}

// One defect of each family. The recorded run goes first, but any run may catch it, and the control must pass that run.
it.each([
  ['4.1', 'repair-splits-at-commas'],
  ['1.1', 'seen-is-a-plain-object'],
  ['4.3', 'null-keeps-old-value'],
  ['1.5', 'repair-queue-holds-32-items'],
  ['5.5', 'totals-are-32-bit'],
  ['1.2', 'evicts-silent-peers'],
  ['3.2', 'timers-wait-for-quiet'],
  ['3.1', 'drops-overtaken-messages'],
  ['2.3', 'remembers-what-peers-had'],
  ['1.4', 'configures-only-once'],
])('%s catches %s', async (task, name) => {
  const defect = defects.find((other) => other.name === name) as Defect
  expect(await judgeCell(task, defect)).toMatchObject({ result: 'caught' })
})

it.each<[string, string, SourceEdit, string]>([
  ['a crash', '0.1', ["type: 'echo_ok'", 'type: undeclared'], 'error'],
  ['a lost star', '1.1', ['neighbor === src', 'false'], 'passed'],
])("doesn't count %s as a catch", async (name, task, edit, result) => {
  const defect = { name, summary: '', source: '', scopes: [], edits: { [task]: [edit] } }
  expect(await judgeCell(task, defect)).toMatchObject({ result })
})

// Only one scenario of the task catches each of these.
it.each([
  ['2.2', 'request-id-omits-client', 'several-clients'],
  ['5.1', 'request-id-omits-client', 'several-clients'],
  ['5.2', 'request-id-omits-client', 'several-clients'],
  ['2.2', 'simulates-at-most-100-trials', 'many-trials'],
  ['5.4', 'drops-overtaken-messages', 'overtaken-requests'],
  ['1.3', 'message-id-wraps-at-256', 'long-stream'],
  ['1.4', 'message-id-wraps-at-256', 'long-stream'],
  ['5.3', 'table-holds-1024-items', 'limit-values-2'],
])('%s catches %s in %s', async (task, name, scenario) => {
  const defect = defects.find((other) => other.name === name) as Defect
  expect(await judgeCell(task, defect)).toMatchObject({ result: 'caught', scenario })
})
