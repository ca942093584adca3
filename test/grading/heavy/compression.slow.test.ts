import { expect, it } from 'vitest'
import { listPrograms, solutionFile } from '../../../lib/course/track/solutions.ts'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import { isLazyBody } from '../../../lib/simulator/trace/lazy-body.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

// Only heavy runs have lazy bodies, so this forces them on ordinary programs.
it.each(['1.5', '2.4', '4.2', '4.4'])('compressing bodies changes no report of %s', async (number) => {
  const options = await harness.createGradeOptions(number)
  const runs = planRuns(options.grader, 1).filter(({ plan }) => plan.seed === 1001)
  let lazyBodies = 0
  const gradeWith = async (file: string, compressAfterBytes: number | undefined) => {
    const sandbox: ProgramRunner = {
      run: (bundle, plans, onTrace, others) =>
        harness.sandbox.run(bundle, plans, onTrace, { ...others, compressAfterBytes }),
    }
    const { report } = await gradeRuns(
      {
        ...options,
        file,
        sandbox,
        onEvent(event) {
          if (event.kind === 'run')
            lazyBodies += event.trace.events.filter(
              (other) => other.kind === 'send' && isLazyBody(other.body),
            ).length
        },
      },
      runs,
    )
    return report
  }
  const mistakes = listPrograms(options.task, 'mistakes').slice(0, process.env.ALL_PROGRAMS ? undefined : 2)
  for (const file of [solutionFile(options.task), ...mistakes])
    expect(await gradeWith(file, 0), file).toEqual(await gradeWith(file, undefined))
  expect(lazyBodies).toBeGreaterThan(100)
})
