import { expect, it } from 'vitest'
import { listsAreSound } from '../../../../exercises/5-beyond-the-track/1-swim/checks/lists.ts'
import { messagesAreSmall } from '../../../../exercises/5-beyond-the-track/1-swim/checks/traffic.ts'
import grader from '../../../../exercises/5-beyond-the-track/1-swim/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, detectMistakes, findFailedChecks } from '../../../support/task-grading.ts'

const alive = (node: string) => ({ node, state: 'alive', incarnation: 0 })
type Entry = ReturnType<typeof alive>

/** Sends nothing, and lists what the function makes of the full list at each second. */
const listing = (list: (all: Entry[], at: number) => Entry[]) => (node: Node) => {
  node.every(1000, () => {})
  const start = node.now()
  node.on('members', () => ({
    type: 'members_ok',
    members: list(node.nodeIds.map(alive), node.now() - start),
  }))
}

it.each<[string, (all: Entry[]) => Entry[]]>([
  ['lacks n1', (all) => all.slice(1)],
  ['n1 is listed twice', (all) => [...all, alive('n1')]],
  ['n2 is listed twice', (all) => [...all, { ...alive('n2'), state: 'suspect' }]],
  ['leave dropped nodes out', (all) => all.map((one) => ({ ...one, state: 'dead' }))],
])('says of a malformed list: %s', (problem, list) => {
  expect(listsAreSound(runPlan(listing(list), buildScenarioPlan(grader, 'join')))).toMatchObject({
    message: expect.stringContaining(problem),
  })
})

it.each<[string, (at: number) => boolean, string[]]>([
  ['just in time', (at) => at >= 34_000, []],
  ['a second late', (at) => at >= 35_000, ['dropped']],
  ['before it crashed', (at) => at >= 1000, ['kept']],
  ['and listed again', (at) => at >= 14_000 && at < 36_000, ['dropped', 'together']],
])('judges a crashed node that is dropped %s, and guesses no mistake', (_, isDropped, failed) => {
  const ran = runPlan(
    listing((all, at) => all.slice(isDropped(at) ? 1 : 0)),
    {
      ...buildScenarioPlan(grader, 'lossy'),
      faults: [{ kind: 'crash', node: 'n1', at: 2000 }],
      until: 40_000,
    },
  )
  expect(findFailedChecks(grader, ran)).toEqual(failed)
  expect(detectMistakes(grader, ran)).toEqual([])
})

it.each([
  [8, 'holds'],
  [9, 'fails'],
])('with %i names in a message the star %s', (amount, kind) => {
  const naming = (node: Node) => node.send('n1', { type: 'ping', news: node.nodeIds.slice(0, amount).join() })
  expect(messagesAreSmall(runPlan(naming, buildScenarioPlan(grader, 'calm'))).kind).toBe(kind)
})
