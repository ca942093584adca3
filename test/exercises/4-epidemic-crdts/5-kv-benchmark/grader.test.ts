import { expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import { createKvStore } from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

const buildPlan = (name: string) => buildScenarioPlan(grader, name, 1001)

it('accepts a store without retries on a reliable network, but not after a partition', () => {
  const sendsOnce = createKvStore()
  expect(findFailedChecks(grader, simulateProgram(sendsOnce, buildPlan('replicas-5')))).toEqual([])
  expect(findFailedChecks(grader, simulateProgram(sendsOnce, buildPlan('replicas-5-partition')))).toContain(
    'convergence',
  )
})

it('rejects a store that reports no traffic instead of measuring it', () => {
  const store = createKvStore({ overrideReport: () => ({ total_gossip_msgs: 0, msgs_per_write: 0 }) })
  expect(findFailedChecks(grader, simulateProgram(store, buildPlan('replicas-5')))).toEqual(['metrics'])
})
