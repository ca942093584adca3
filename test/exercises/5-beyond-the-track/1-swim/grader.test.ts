import { expect, it } from 'vitest'
import { checkMembershipLists } from '../../../../exercises/5-beyond-the-track/1-swim/checks/lists.ts'
import { checkMessageSize } from '../../../../exercises/5-beyond-the-track/1-swim/checks/traffic.ts'
import grader from '../../../../exercises/5-beyond-the-track/1-swim/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, detectMistakes, findFailedChecks } from '../../../support/task-grading.ts'

const alive = (node: string) => ({ node, state: 'alive', incarnation: 0 })
type Entry = ReturnType<typeof alive>

/** A node that sends nothing and reports `list` as its members. The timer makes the observer read it every second. */
const createProgram = (list: (all: Entry[], at: number) => Entry[]) => (node: Node) => {
  node.every(1000, () => {})
  const start = node.now()
  node.on('members', () => ({
    type: 'members_ok',
    members: list(node.nodeIds.map(alive), node.now() - start),
  }))
}

it.each<[string, string | undefined, (all: Entry[]) => Entry[]]>([
  ['initial-member-missing', 'n1', (all) => all.slice(1)],
  ['duplicate-member', 'n1', (all) => [...all, alive('n1')]],
  ['duplicate-member', 'n2', (all) => [...all, { ...alive('n2'), state: 'suspect' }]],
  ['invalid-member-state', undefined, (all) => all.map((entry) => ({ ...entry, state: 'dead' }))],
])('rejects a malformed list with %s', (reason, member, list) => {
  const finding = expectFailure(
    checkMembershipLists(runPlan(createProgram(list), buildScenarioPlan(grader, 'join'))),
  )
  expect([finding.reason, finding.value]).toEqual([reason, member])
})

it.each<[string, (at: number) => boolean, string[]]>([
  ['just in time', (at) => at >= 34_000, []],
  ['a second late', (at) => at >= 35_000, ['dropped']],
  ['before it crashed', (at) => at >= 1000, ['kept']],
  ['and listed again', (at) => at >= 14_000 && at < 36_000, ['dropped', 'together']],
])('grades a crashed node that is dropped %s, without a diagnosis', (_, isDropped, failed) => {
  const run = runPlan(
    createProgram((all, at) => all.slice(isDropped(at) ? 1 : 0)),
    {
      ...buildScenarioPlan(grader, 'lossy'),
      faults: [{ kind: 'crash', node: 'n1', at: 2000 }],
      until: 40_000,
    },
  )
  expect(findFailedChecks(grader, run)).toEqual(failed)
  expect(detectMistakes(grader, run)).toEqual([])
})

it.each([
  [8, 'holds'],
  [9, 'fails'],
])('with %i node IDs in a message, the size check %s', (count, kind) => {
  const program = (node: Node) =>
    node.send('n1', { type: 'ping', updates: node.nodeIds.slice(0, count).join() })
  expect(checkMessageSize(runPlan(program, buildScenarioPlan(grader, 'calm'))).kind).toBe(kind)
})
