import { addContextSteps } from '../rules/checks/context-steps.ts'
import { crashCheckId, listCrashSteps } from '../rules/checks/crash-steps.ts'
import { addErrorSteps } from '../rules/checks/error-steps.ts'
import { fail } from '../rules/checks/finding.ts'
import { Run } from '../rules/checks/run.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import { describeLimit } from './limit-reached.ts'
import type { CheckResult, Report } from './report.ts'

export const crashCheckName = 'Runs without errors'

/** Presents a fatal error as a failed check, so that both are explained and shown in the same way. */
export function createCrashCheck({ fatalError, verdict }: Report, trace: Trace): CheckResult | undefined {
  if (fatalError === '' || verdict === 'inconclusive') return undefined
  const { plan, end } = trace
  const { scenario, seed, shrunkFrom } = plan
  const run = new Run(trace)
  const message = [fatalError, ...describeLimit(plan)].join(' ')
  const violation = addErrorSteps(
    run,
    fail({ reason: end.kind, message, at: end.at, steps: listCrashSteps(run) }),
  )
  const { steps } = shrunkFrom ? addContextSteps(run, violation) : violation
  return {
    id: crashCheckId,
    name: crashCheckName,
    required: true,
    status: 'failed',
    message,
    steps,
    at: end.at,
    scenario,
    seed,
  }
}
