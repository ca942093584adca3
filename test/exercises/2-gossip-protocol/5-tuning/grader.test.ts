import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import { planLoad } from '../../../../exercises/2-gossip-protocol/5-tuning/grader/scenarios.ts'
import { evaluateRun } from '../../../../lib/grading/evaluate/evaluate.ts'
import { computeMetrics } from '../../../../lib/grading/evaluate/run-metrics.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import flood from '../../../../solutions/2-gossip-protocol/5-tuning/references/flood.ts'
import tree from '../../../../solutions/2-gossip-protocol/5-tuning/references/tree.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'

describe('the reference programs', () => {
  const measure = (main: ProgramMain) =>
    computeMetrics(
      simulateProgram(main, planLoad(createRng(1, 'comparison'), { from: 1000, to: 4000 })),
      grader,
    )

  // 2E − (n − 1) for a flood without echo over a 5×5 grid, and n − 1 for a tree.
  it('send the theoretical number of messages', () => {
    expect(measure(flood)).toMatchObject({ msgsPerWrite: 56, maxPropagationMs: 800 })
    expect(measure(tree)).toMatchObject({ msgsPerWrite: 24 })
  })
})

describe('the load scenario', () => {
  const plan = buildScenarioPlan(grader, 'load')

  it('has 2,000 operations, half of them reads', () => {
    expect(plan.operations).toHaveLength(2000)
    expect(plan.operations.filter(({ body }) => body.type === 'read')).toHaveLength(1000)
  })

  it('lasts 20 seconds, plus two for traffic to drain', () => {
    const times = plan.operations.map(({ at }) => at)
    expect(Math.max(...times) - Math.min(...times)).toBe(19_990)
    expect(plan.until).toBe(Math.min(...times) + 22_000)
  })

  it.each([
    [3000, 'holds'],
    [6000, 'fails'],
  ])('gives a value 5 s, so if a flood takes %i ms, convergence %s', (totalMs, kind) => {
    // The grid's corners are eight hops apart, and the run ends 2 s after the last write.
    const run = simulateProgram(flood, {
      ...planLoad(createRng(1, 'slow'), { from: 1000, to: 5000 }),
      scenario: 'load',
      latency: { kind: 'constant', ms: totalMs / 8 },
    })
    const { findings } = evaluateRun(
      { ...grader, checks: grader.checks.filter(({ id }) => id === 'convergence') },
      run,
    )
    expect(findings.map(({ finding }) => finding.kind)).toEqual([kind])
  })

  it('differs from seed to seed', () => {
    expect(buildScenarioPlan(grader, 'load')).toEqual(plan)
    expect(buildScenarioPlan(grader, 'load', 2).operations).not.toEqual(plan.operations)
  })
})
