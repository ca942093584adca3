import { describe, expect, it } from 'vitest'
import { maxCaps } from '../../../lib/grading/evaluate/heavy-runs.ts'
import { grade, gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { failedChecks } from '../../../lib/report/report.ts'
import { type PlannedRun, planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'
import { growingFlood } from './growing-flood.ts'

const harness = await setUpHarness(2)

async function gradeSource(task: string, source: string, name = 'program.ts') {
  const runs: { scenario: string; nodes: number; end: Trace['end']['kind'] }[] = []
  const options = await harness.createGradeOptions(task, source, name)
  const { report } = await grade({
    ...options,
    onEvent(event) {
      if (event.kind !== 'run') return
      const { plan, end } = event.trace
      runs.push({ scenario: plan.scenario, nodes: plan.nodes.length, end: end.kind })
    },
  })
  const planned = planRuns(options.grader, options.seed)
  return { report, runs, planned, noteIds: report.notes?.map(({ id }) => id) }
}

const gradeFile = (name: string, file?: string) =>
  gradeSource(name.slice(0, 3), readProgram(`heavy/${name}`), file)

describe('full-state gossip on 2.5', () => {
  it.each(['2.5-over-budget', '2.5-over-budget-rotated'])(
    '%s costs 33 messages per request',
    async (name) => {
      const { report, runs, noteIds } = await gradeFile(name)
      expect(runs).toContainEqual({ scenario: 'load', nodes: 25, end: 'finished' })
      expect(failedChecks(report)).toMatchObject([
        { id: 'message-cost', traffic: { measured: expect.closeTo(33, 1), limit: 30 }, size: { nodes: 25 } },
      ])
      // A heavy run was skipped, so the program isn't called correct.
      expect(report).toMatchObject({ verdict: 'violated', overBudget: { isCorrect: false } })
      expect(report.overBudget?.isOnlySlow).toBeUndefined()
      expect(noteIds).toEqual(['skipped-runs'])
      expect(report.checks.find(({ id }) => id === 'convergence')?.status).toBe('skipped')
    },
  )

  it('passes within the budget, after finishing every run', async () => {
    const { report, runs, planned, noteIds } = await gradeFile('2.5-within-budget')
    expect([report.verdict, noteIds]).toEqual(['passed', undefined])
    expect(runs.map(({ end }) => end)).toEqual(planned.map(() => 'finished'))
    expect(runs).toContainEqual({ scenario: 'load', nodes: 25, end: 'finished' })
    expect(report.checks.find(({ id }) => id === 'low-cost')).toMatchObject({ status: 'failed' })
  })
})

it('reports the violation that made the state explode, not the limit', async () => {
  const { report, noteIds } = await gradeFile('4.4-siblings-multiply')
  expect(report).toMatchObject({ verdict: 'violated', fatalError: '', mistakes: [{ check: 'protocol' }] })
  expect(failedChecks(report)).toMatchObject([{ reason: 'duplicate-version' }])
  expect(noteIds).toEqual(['stopped-run'])
})

it('stops at the first run in which nodes reply to replies, and shows the loop', async () => {
  const { report, runs, noteIds } = await gradeFile('1.5-error-ping-pong.cjs', 'node.cjs')
  expect([report.verdict, runs.length, noteIds]).toEqual(['violated', 1, ['reply-loop']])
  expect(failedChecks(report)[0]?.reason).toBe('message-storm')
})

it('gives no verdict, and passes no check of that scenario, if a run cannot finish', async () => {
  const { report } = await gradeSource('1.1', growingFlood)
  expect(report).toMatchObject({
    verdict: 'inconclusive',
    stars: 0,
    mistakes: [],
    endedIn: { scenario: 'line-of-5' },
  })
  expect(report.checks.filter(({ status }) => status !== 'skipped')).toEqual([])
})

it('runs each scenario only once if the state keeps exploding, and shows what grew', async () => {
  const { report, runs } = await gradeFile('5.3-object-tags')
  expect(report).toMatchObject({ verdict: 'inconclusive', growth: { type: 'gossip', field: 'state.adds' } })
  expect(new Set(runs.map(({ scenario }) => scenario)).size).toBe(runs.length)
})

it('still finds an infinite loop among large messages', async () => {
  const source = growingFlood.replace('padding += padding + padding + padding', 'while (seen.size > 1) {}')
  const { report } = await gradeSource('1.1', source)
  expect(report).toMatchObject({ verdict: 'stuck', line: 14 })
})

it.each(['5.5-ttl-flood', '4.1-log-every-element'])('%s is finite, so it passes', async (name) => {
  expect((await gradeFile(name)).report.verdict).toBe('passed')
})

it.each([
  // Its padding reaches the simulator's limit on bytes.
  ['5.5-finite-cascade', 'inconclusive', []],
  // Its padding breaks this task's limit on bytes.
  ['5.5-stop-and-wait', 'violated', ['bounded-state']],
])("the size of its messages doesn't make %s a storm", async (name, verdict, failed) => {
  const { report } = await gradeFile(name)
  expect([report.verdict, failedChecks(report).map(({ id }) => id)]).toEqual([verdict, failed])
})

it('gives no verdict for one oversized message among small ones', async () => {
  expect((await gradeFile('2.3-bloom-bitmap')).report.verdict).toBe('inconclusive')
})

it('reports a convergence deadline that passed before the limit', async () => {
  const { report, runs } = await gradeFile('2.3-never-merges-then-limit')
  expect(runs).toMatchObject([{ end: 'capped' }])
  expect(failedChecks(report)).toMatchObject([{ id: 'convergence' }])
})

it("doesn't take one large flood with a hop limit for a storm", async () => {
  const options = await harness.createGradeOptions('5.5')
  const flood = `
    const relay = (ttl) => { if (ttl > 0) for (const peer of node.peers) node.send(peer, { type: 'hello', ttl: ttl - 1 }) }
    node.on('hello', ({ ttl }) => relay(ttl))
    if (node.id === 'n1' && node.nodeIds.length === 5) relay(8)`
  const source = `import main from ${JSON.stringify(options.file)}\nexport default (node) => { main(node); ${flood} }`
  const run = planRuns(options.grader, 1).find(
    ({ plan }) => plan.nodes.length === 5 && !plan.loss,
  ) as PlannedRun
  const { report, featuredRun } = await gradeRuns(await harness.createGradeOptions('5.5', source), [run])
  expect(report.verdict).toBe('passed')
  expect(featuredRun?.plan.caps?.messages).toBe(maxCaps.messages)
})
