import { expect, it, vi } from 'vitest'
import { mistakeFile } from '../../lib/course/study/key-mistakes.ts'
import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import { runOurProgram } from '../../lib/grading/lesson/programs.ts'
import type { GradeEvent } from '../../lib/report/grade-event.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { getLogs, setUpHarness } from '../runtime/sandbox/harness.ts'
import { createPlan } from '../support/run.ts'

const harness = await setUpHarness()
const options = await harness.createGradeOptions('2.5')
const runs = planRuns(options.grader, 1)

it('plans the load before any second seed, and the other heavy run last', () => {
  const names = runs.filter(({ plan }) => !plan.limit).map(({ plan }) => plan.scenario)
  expect([names[0], names[names.lastIndexOf('mesh-5') - 1], names.at(-1)]).toEqual([
    'mesh-5',
    'load',
    'load-partitioned',
  ])
})

it("skips the heavy runs of an incorrect program, and doesn't pass the checks that need them", async () => {
  const names: string[] = []
  const onEvent = (event: GradeEvent) => event.kind === 'run' && names.push(event.trace.plan.scenario)
  const { report } = await gradeRuns(
    { ...options, file: mistakeFile(options.task, 'evicts-peers'), onEvent },
    runs,
  )
  const light = options.grader.scenarios.filter(({ isHeavy, limit }) => !isHeavy && !limit)
  expect(names).toEqual(light.map(({ name }) => name))
  expect(Object.fromEntries(report.checks.map(({ id, status }) => [id, status]))).toMatchObject({
    convergence: 'failed',
    configure: 'passed',
    latency: 'skipped',
    'message-cost': 'skipped',
  })
})

it('runs one of our programs again only if its code or the plan has changed', async () => {
  const run = vi.fn(harness.sandbox.reserve().run)
  const runLogger = async (text: string, seed: number) => {
    const { file } = await harness.bundle(`export default () => console.log('${text}')`)
    const { trace } = await runOurProgram(file, createPlan({ seed }), { run })
    return [getLogs(trace)[0], run.mock.calls.length]
  }
  expect(await runLogger('a', 1)).toEqual(['a', 1])
  expect(await runLogger('a', 1)).toEqual(['a', 1])
  expect(await runLogger('a', 2)).toEqual(['a', 2])
  expect(await runLogger('b', 2)).toEqual(['b', 3])
})
