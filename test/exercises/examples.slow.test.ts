import { join } from 'node:path'
import { afterAll, assert, describe, expect, it } from 'vitest'
import { buildExampleHistory } from '../../lib/analysis/history/example-history.ts'
import type { History } from '../../lib/analysis/history/history.ts'
import { buildNetworkView } from '../../lib/analysis/propagation/network-view.ts'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../lib/course/track/solutions.ts'
import { measureEarlierDesign, runForTable } from '../../lib/demos/table-run.ts'
import { runOurProgram } from '../../lib/grading/lesson/programs.ts'
import { runProblemDesign } from '../../lib/grading/lesson/run-problem.ts'
import { paintPlain } from '../../lib/render/format/paint.ts'
import { screenReaderSymbols, unicodeSymbols } from '../../lib/render/format/symbols.ts'
import { listCaptions } from '../../lib/render/pictures/history/captions.ts'
import { renderHistory } from '../../lib/render/pictures/history/history-text.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import type { Body, Json } from '../../lib/simulator/protocol/message.ts'
import { listReadRequests, type Plan } from '../../lib/simulator/trace/plan.ts'

const sandbox = new Sandbox(join(findPackageRoot(), 'dist'), 1)
afterAll(() => sandbox.close())

const graded = await Promise.all(
  allTasks(loadTrack()).map(async (task) => ({ task, grader: await loadGrader(findPackageRoot(), task) })),
)

/** The values in a reply to any task's read. In 5.1, that's the state of one member. */
function listReadValues(reply: Body, member: string | undefined): unknown[] {
  const members = reply.members as { node: string; state: string }[] | undefined
  if (members) return members.filter(({ node }) => node === member).map(({ state }) => state)
  if (reply.values) return (reply.values as { value: Json }[]).map(({ value }) => value)
  return reply.type === 'error' ? [] : ((reply.messages ?? reply.elements ?? [reply.value]) as Json[])
}

const toSorted = (values: unknown[]) => values.map((value) => JSON.stringify(value)).sort()

/** Repeats the run with a client that reads each live node just after each row. */
async function expectCellsToMatchReads(file: string, plan: Plan, table: History, member: string | undefined) {
  assert(plan.observe)
  const requests = listReadRequests(plan.observe)
  const cells = table.rows
    .flatMap(({ at, cells }) =>
      cells.map((cell, column) => ({ ...cell, at, node: String(table.nodes[column]) })),
    )
    .filter(({ isDown }) => !isDown)
    .map((cell, index) => ({ ...cell, client: `c${10_000 + index}` }))
  const reads = cells.flatMap(({ at, node, client }) =>
    requests.map((body) => ({ at: at + 0.001, node, client, body })),
  )
  const run = await runOurProgram(file, { ...plan, operations: [...plan.operations, ...reads] }, sandbox)
  for (const { at, node, client, entries } of cells) {
    const replies = run
      .requests()
      .flatMap((read) => (read.client === client && read.reply ? read.reply.body : []))
    expect(replies).toHaveLength(requests.length)
    const read = replies.flatMap((reply) => listReadValues(reply, member))
    expect(toSorted(entries.map(({ value }) => value)), `${file}: ${node} at ${at} ms`).toEqual(
      toSorted(read),
    )
  }
}

describe.each(graded.filter(({ grader }) => grader.replicas))(
  'the example of $task.number',
  ({ task, grader }) => {
    const { example, problem } = grader
    assert(example && problem)

    async function play(file: string) {
      const run = await runForTable({ task, grader, file }, 1, sandbox)
      assert(run.kind === 'finished', file)
      return run
    }

    it("is the problem's run, and looks different for the earlier design", async () => {
      const { table, comparison, network } = await play(solutionFile(task))
      const earlier = await runProblemDesign(task, problem, 1, sandbox)
      const { nodes, faults, latency, until } = network.trace.plan
      expect(earlier.plan).toMatchObject({ nodes, faults, latency, until })
      const listEvents = ({ rows }: History) => rows.flatMap(({ events }) => events)
      expect(
        listEvents(buildExampleHistory(buildNetworkView(earlier.trace), example.table ?? {})),
      ).not.toEqual(listEvents(table))
      expect(await measureEarlierDesign(comparison.baseline, sandbox)).not.toEqual(comparison.current)
    })

    it('marks no correct program, and shows what its clients would read', async () => {
      for (const file of [solutionFile(task), ...listPrograms(task, 'variants')]) {
        const { table, network } = await play(file)
        expect(table.violation, file).toBeUndefined()
        await expectCellsToMatchReads(file, network.trace.plan, table, example.table?.member)
      }
    })

    it('keeps every word of its captions at 60 columns, and for a screen reader', async () => {
      const { table } = await play(solutionFile(task))
      for (const symbols of [unicodeSymbols, screenReaderSymbols]) {
        const { header, rows, legend } = renderHistory(table, { width: 60, paint: paintPlain, symbols })
        expect([...header, ...rows.flat(), ...legend].filter((line) => line.length > 60)).toEqual([])
        for (const [index, row] of table.rows.entries())
          for (const word of listCaptions(row, table).join(' ').split(' '))
            expect(rows[index]?.join(' ')).toContain(word)
      }
    })
  },
)
