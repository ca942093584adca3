import { assert, expect, it } from 'vitest'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { renderExplanation } from '../../../lib/render/pictures/explanation/explanation.ts'
import { getBlame } from '../../../lib/report/blame.ts'
import { plainStyle } from '../../render/style.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'
import { listEventLines } from './shown-lines.ts'

const harness = await setUpHarness()

/** Grades one scenario. A program's name starts with its task's number. */
async function explain(name: string, scenario: string) {
  const options = await harness.createGradeOptions(name.slice(0, 3), readProgram(name))
  const scenarios = options.grader.scenarios.filter((other) => other.name === scenario)
  const { report } = await grade({ ...options, grader: { ...options.grader, scenarios } })
  const { explanation } = report
  assert(explanation)
  return { explanation, blamed: explanation.events[explanation.opensOn] }
}

it('blames the live node that kept a value to itself, and not the crashed node that sent it', async () => {
  const { explanation, blamed } = await explain('3.3-repaired-not-regossiped', 'origin-crash')
  expect(explanation.picture).toMatchObject({ nodes: ['n1', 'n2', 'n3'] })
  const origin = explanation.events.find(({ kind }) => kind === 'client')?.node
  // The partition cuts off n1, and the origin crashes.
  const survivor = origin === 'n2' ? 'n3' : 'n2'
  expect(blamed).toMatchObject({ node: survivor, calls: [{ node: survivor }, { node: survivor }] })
  expect(listEventLines(blamed).some(({ text }) => text.includes("node.on('inventory'"))).toBe(true)
  const dropped = explanation.events.filter(({ arrow }) => arrow?.outcome === 'dropped')
  expect(dropped).toMatchObject([
    { arrow: { from: origin, to: 'n1', label: expect.stringContaining('1111') } },
  ])
})

it('has a column for the node that a value was never forwarded to', async () => {
  const { explanation } = await explain('3.3-gossip-races-tree', 'fault-free-25')
  expect(explanation.picture).toMatchObject({ nodes: expect.arrayContaining(['n3', 'n12']) })
})

it('shows no code for a message that had no handler', async () => {
  const { explanation, blamed } = await explain('4.1-handler-name-capitalized.js', 'in-flight')
  expect(explanation.events[0]?.calls).toBeDefined()
  expect(blamed).toMatchObject({ arrow: { outcome: 'dropped' }, calls: undefined })
})

it("draws a sentence that doesn't fit its lane in one piece", async () => {
  const { explanation, blamed } = await explain('1.3-splice-empties-neighbors', 'pair')
  assert(blamed)
  expect(renderExplanation(explanation, plainStyle(80)).join('\n')).toContain(blamed.text)
})

it("doesn't retell a lost tombstone as the slow spread of its element", async () => {
  const { explanation } = await explain('4.2-stores-tombstone-indexes', 'only-tombstones')
  expect(explanation.picture).toMatchObject({ nodes: ['n1', 'n2'] })
})

it('shrinks a disagreement until the model decides, and blames the node that got the remove before the add', async () => {
  const { explanation, blamed } = await explain('5.3-remove-before-add', 'generated')
  const clientNodes = explanation.events.flatMap(({ kind, node }) => (kind === 'client' ? node : []))
  const bystander = ['n1', 'n2', 'n3'].find((node) => !clientNodes.includes(node))
  expect(clientNodes).toHaveLength(2)
  expect(getBlame(explanation).marks.map(({ node }) => node)).toEqual([bystander])
  expect(blamed?.calls?.[0]?.node).toBe(bystander)
  expect(listEventLines(blamed).some(({ text }) => text.includes('live.set'))).toBe(true)
})

it('blames the merge that lowered a count, and not the one that restored it', async () => {
  const { blamed } = await explain('5.5-merges-decrements-with-increments', 'up-and-down')
  expect(blamed?.at).toBe(9410)
})

it('blames the replica of a grow-only set that has fewer elements', async () => {
  const { blamed } = await explain('4.1-merge-stops-at-known-element', 'merge-laws')
  expect(blamed?.node).toBe('n1')
})

it('blames a message that came after the remove, and not the one that brought the add', async () => {
  const { explanation, blamed } = await explain('5.3-skips-gossip-without-new-adds', 'overtaken')
  const remove = explanation.events.findLast(({ kind }) => kind === 'client')
  expect(blamed?.arrow?.from).toBe(remove?.node)
  expect(blamed?.at).toBeGreaterThan(remove?.at ?? Infinity)
})
