import { expect, it } from 'vitest'
import { measureCost } from '../../../../exercises/2-gossip-protocol/5-tuning/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader.ts'
import { formatMetric } from '../../../../lib/common/format.ts'
import { planRuns } from '../../../../lib/grading/grader/planned-runs.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import hub from '../../../../solutions/2-gossip-protocol/5-tuning/solution.ts'
import tunedGossip from '../../../../solutions/2-gossip-protocol/5-tuning/variants/tuned-gossip.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { runPlan } from '../../../support/run.ts'

const load = planRuns(grader, 1).find(({ scenario }) => scenario.name === 'load')?.plan as Plan

it.each([
  ['a hub', hub],
  // Its idle traffic would put it over the budget in a shorter run.
  ['constant traffic', tunedGossip],
])(
  'reports only the graded cost of %s, next to tuned gossip',
  async (_, main) => {
    const { summary, table } = await measureDebrief(grader, main, tunedGossip)
    const perOp = measureCost(runPlan(main, load)).perOp
    expect(summary).toContain(`costs ${formatMetric(perOp)} messages`)
    expect(table.rows[0]).toEqual(['this program', perOp, expect.any(Number), expect.any(Number), 'met'])
    // 25 nodes send 6 messages every 60 ms for 22 s, during 2,000 requests.
    expect(table.rows[3]).toEqual([
      expect.any(String),
      expect.closeTo(27.5),
      expect.any(Number),
      expect.any(Number),
      'met',
    ])
  },
  60_000,
)
