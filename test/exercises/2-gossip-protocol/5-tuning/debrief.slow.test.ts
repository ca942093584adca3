import { expect, it } from 'vitest'
import { judgeLatency } from '../../../../exercises/2-gossip-protocol/5-tuning/grader/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import { planSweep } from '../../../../exercises/2-gossip-protocol/5-tuning/grader/scenarios.ts'
import { sum } from '../../../../lib/common/collections.ts'
import type { RunEvaluation } from '../../../../lib/grading/evaluate/evaluate.ts'
import { buildSeededPlan } from '../../../../lib/rules/grader/planned-runs.ts'
import type { Rng } from '../../../../lib/simulator/random.ts'
import solution from '../../../../solutions/2-gossip-protocol/5-tuning/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { setUpMutants } from '../../../support/mutants.ts'
import { runPlan } from '../../../support/run.ts'

const loadTask = await setUpMutants()

it("sweeps the program's own settings", async () => {
  const { table } = await measureDebrief(grader, solution)
  // 25 nodes send K messages per interval, for 10% longer than a load of 100 requests/s.
  const predict = (fanout: number, intervalMs: number) => (25 * fanout * 1.1 * 10) / intervalMs
  const settings = [
    [8, 110],
    [2, 200],
    [4, 200],
    [8, 200],
    [2, 50],
    [4, 50],
    [8, 50],
  ] as const
  expect(table.rows.map(([, , cost]) => cost)).toEqual(
    settings.map(([fanout, intervalMs]) => expect.closeTo(predict(fanout, intervalMs), 0)),
  )
  const medians = table.rows.map(([, , , median]) => Number(median))
  // More messages are always faster. D and E cost the same, so either can win.
  for (const tied of [3, 4]) {
    const byCost = [1, 2, tied, 5, 6].map((row) => Number(medians[row]))
    expect(byCost).toEqual(byCost.toSorted((a, b) => b - a))
  }
  // The lesson says that its estimate is good to 10% up to 100 messages per second. The last row sends 160.
  for (const [row, [fanout, intervalMs]] of settings.slice(0, -1).entries()) {
    const estimateMs = 250 + 8000 / ((1000 * fanout) / intervalMs)
    expect(Math.abs(Number(medians[row]) / estimateMs - 1)).toBeLessThan(0.1)
  }
  // A message holds the last 500 ms of values at any interval. D sends as many messages as E, and twice as many as C.
  const [, , bytesC = 0, bytesD = 0, bytesE = 0] = table.rows.map((row) => Number(row[5]))
  expect(bytesD / bytesE).toBeCloseTo(1, 0)
  expect(bytesD / bytesC).toBeCloseTo(2, 0)
})

/** Grades our solution on the `load` run, with other defaults. */
async function gradeLoad(fanout: number, intervalMs: number) {
  const toSource = (k: number, ms: number) => `fanout = ${k}\n  let timer = node.every(${ms},`
  const { gradeMutant } = await loadTask('2.5')
  const [evaluation] = await gradeMutant(
    'solution.ts',
    toSource(8, 110),
    toSource(fanout, intervalMs),
    'load',
  )
  return evaluation as RunEvaluation
}

const medianMeasures = {
  'as defaults': async (intervalMs: number) => judgeLatency((await gradeLoad(5, intervalMs)).run).medianMs,
  'through configure': async (intervalMs: number) => {
    const plan = (rng: Rng) => planSweep(rng, { fanout: 5, intervalMs })
    const runs = [1, 2, 3].map((seed) => runPlan(solution, buildSeededPlan({ name: 'sweep', plan }, seed)))
    return sum(runs.map((run) => judgeLatency(run).medianMs)) / runs.length
  },
}

// In lockstep, a value that takes 100 ms just misses a round at one interval, and just catches it at the other.
it.each(Object.entries(medianMeasures))('finds 100 and 101 ms equally fast %s', async (_, measure) => {
  const [at100, at101] = [await measure(100), await measure(101)]
  expect(Math.abs(at100 / at101 - 1)).toBeLessThan(0.03)
  // As 25 real processes, K = 5 every 101 ms had medians of 422 and 427 ms.
  expect(Math.abs(at101 / 425 - 1)).toBeLessThan(0.1)
})

it.each([
  [8, 110],
  [10, 100],
])('meets the budget with %i peers every %i ms, as the hints suggest', async (fanout, intervalMs) => {
  const { findings } = await gradeLoad(fanout, intervalMs)
  const held = findings.filter(({ finding }) => finding.kind === 'holds').map(({ check }) => check.id)
  expect(held).toEqual(expect.arrayContaining(['message-cost', 'latency']))
})

it('leaves the star within reach of a hub', async () => {
  const [evaluation] = await (await loadTask('2.5')).gradeMutant('variants/stars.ts', '', '', 'load')
  expect(evaluation?.findings.find(({ check }) => check.id === 'low-cost')?.finding.kind).toBe('holds')
})
