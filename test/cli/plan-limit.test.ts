import { join } from 'node:path'
import { expect, it } from 'vitest'
import grader from '../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import { readPlanFile, serializePlanFile } from '../../lib/playground/play/plan-file.ts'
import { advanceWithTraffic } from '../../lib/playground/play/requests.ts'
import { createPlaygroundPlan } from '../../lib/playground/play/setup.ts'
import { expectUsageError } from './in-process.ts'
import { createTempDir } from './workbench.ts'

/** Three seconds of the playground's steady traffic, which is 3 requests, and `count` other requests. */
function serializeLargePlan(count: number, scenario = 'playground') {
  const plan = advanceWithTraffic(grader, createPlaygroundPlan(grader, { seed: 1 }), 3000, 1)
  const requests = Array.from({ length: count }, (_, message) => ({
    at: 1,
    client: 'c9',
    node: 'n1',
    body: { type: 'broadcast', message },
  }))
  const operations = [...plan.operations, ...requests]
  return serializePlanFile({ task: '1.1', plan: { ...plan, scenario, operations } })
}

const cwd = createTempDir({
  'full.plan.json': serializeLargePlan(20_000),
  'over.plan.json': serializeLargePlan(20_001),
  'attack.plan.json': serializeLargePlan(20_001, 'challenge-one-message'),
})

it.each(['replay over.plan.json', 'play over.plan.json', 'replay attack.plan.json'])(
  '%s refuses more than 20,000 requests',
  async (command) => {
    expect(await expectUsageError(command, 'invalid-plan-file', cwd)).toContain(
      'plan.operations: expected at most 20,000 requests, but got 20,001.',
    )
  },
)

it("doesn't count steady traffic toward the limit", async () => {
  expect((await readPlanFile(join(cwd, 'full.plan.json'))).plan.operations).toHaveLength(20_003)
})
