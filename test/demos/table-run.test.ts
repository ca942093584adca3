import { assert, expect, it } from 'vitest'
import { sum } from '../../lib/common/collections.ts'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { measureEarlierDesign, runForTable } from '../../lib/demos/table-run.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { programPath } from '../cli/workbench.ts'
import { openSandbox } from '../runtime/sandbox/harness.ts'

const root = findPackageRoot()

async function runProgram(number: string, name = 'solution.ts') {
  const task = resolveTask(number, { cwd: root })
  const program = { task, grader: await loadGrader(root, task), file: programPath(number, name) }
  const run = await runForTable(program, 1, openSandbox(1))
  assert(run.kind === 'finished')
  return run
}

it("counts a flood's copies, beside a tree's messages", async () => {
  // A 3×3 grid has 12 edges, so a flood costs 2 × 12 − 8 messages. The far corner is 4 hops of 10 ms away.
  const { table } = await runProgram('1.1')
  expect(sum(table.rows.at(-1)?.cells.map(({ copies }) => copies) ?? [])).toBe(16)
  expect(table.rows.find(({ cells }) => cells.every(({ entries }) => entries.length === 1))?.at).toBe(140)
  // From n9, the farthest node is 6 hops away in the tree, and 4 in the grid.
  const { comparison } = await runProgram('1.2')
  expect(comparison.current).toEqual(['8', '60 ms'])
  const earlier = await measureEarlierDesign(comparison.baseline, openSandbox(1))
  expect(earlier).toEqual(['16', '40 ms'])
})

it('marks the nodes that a value never reached', async () => {
  const { table } = await runProgram('1.1', 'mistakes/never-forwards.ts')
  expect(table.rows.at(-1)?.cells.map(({ errors }) => errors)).toEqual([
    [],
    ...Array(8).fill([{ kind: 'lacks', entry: { id: 42, value: 42 } }]),
  ])
})

it('marks a resurrected value in the row in which it comes back', async () => {
  const { table } = await runProgram('4.2', 'mistakes/no-tombstones.ts')
  const row = table.rows.find(({ violation }) => violation)
  expect(row?.events).toMatchObject([{ kind: 'change', isReturn: true }])
  expect(row?.cells.flatMap(({ errors }) => errors)).toEqual([
    { kind: 'extra', entry: { id: 'x', value: 'x' } },
  ])
})

it.each([
  ['3.4', 'blocks-outgoing-only'],
  ['4.1', 'merge-overwrites-set'],
  ['4.2', 'no-tombstones'],
])('marks the rule of %s that %s breaks, once', async (task, mistake) => {
  const { table } = await runProgram(task, `mistakes/${mistake}.ts`)
  expect(table.rows.filter(({ violation }) => violation)).toHaveLength(1)
})

it('shows forward-once gossip missing a node, which breaks no rule', async () => {
  const { table } = await runProgram('2.1')
  expect(table.rows.at(-1)?.cells.some(({ entries }) => entries.length === 0)).toBe(true)
  expect(table.violation).toBeUndefined()
})

it("shows a later write losing to a faster clock's, and an overwrite beating it", async () => {
  const { table } = await runProgram('4.3')
  const atN2 = table.rows.flatMap(({ cells }) => cells[1]?.entries ?? [])
  expect([...new Set(atN2)]).toMatchObject([
    { value: 'blue', version: 10 - 5 + 1.5 },
    { value: 'red', version: 10 + 0.5 },
    { value: 'pink', version: expect.closeTo(10.5) },
  ])
})
