import { describe, expect, it } from 'vitest'
import twoPhaseGrader from '../../../exercises/4-epidemic-crdts/2-twopset/grader/grader.ts'
import orSetGrader from '../../../exercises/5-beyond-the-track/3-orset/grader/grader.ts'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { compareReplicas } from '../../../lib/analysis/replicas/compare.ts'
import { areEqual, isComplete } from '../../../lib/analysis/replicas/model.ts'
import { addReplicaModel } from '../../../lib/rules/grader/replica-rules.ts'
import twoPhaseSet from '../../../solutions/4-epidemic-crdts/2-twopset/solution.ts'
import orSet from '../../../solutions/5-beyond-the-track/3-orset/solution.ts'
import { runPlan } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'

describe.each([
  ['4.2', twoPhaseGrader, twoPhaseSet],
  ['5.3', orSetGrader, orSet],
])('our solution to %s', (_, grader, solution) => {
  const handWritten = grader.scenarios.filter(({ faultModel }) => faultModel === undefined)

  it.each(handWritten)(
    'has every value as expected where the nodes agree at the end of $name',
    ({ name }) => {
      const { trace } = runPlan(solution, addReplicaModel(buildScenarioPlan(grader, name, 1001), grader))
      const { items } = compareReplicas(buildNetworkView(trace), trace.end.at)
      const converged = items.filter(({ replicas }) => replicas.length > 0 && areEqual(replicas))
      expect(converged).not.toEqual([])
      expect(converged.filter((item) => !isComplete(item)).map(({ label }) => label)).toEqual([])
    },
  )
})
