import type { CheckResult, Report } from '../../report/report.ts'
import { step } from '../../rules/checks/steps.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { describeVerdict } from './verdict-wording.ts'

export const crashCheckId = 'end'

/** Presents a fatal error as a failed check, so that the viewer can show both the same way. */
export function createCrashCheck(report: Report, { plan, end }: Trace): CheckResult | undefined {
  if (report.fatalError === '' || report.verdict === 'inconclusive') return undefined
  const { scenario, seed } = plan
  const { line, sourceLine, fatalError } = report
  const node = ('node' in end && end.node) || undefined
  const text = line && sourceLine ? `Line ${line}: ${sourceLine}` : node && `${node} ended the run.`
  const steps = text ? [step.cause(step.note(end.at, text, { node }))] : []
  return {
    id: crashCheckId,
    name: describeVerdict(report),
    required: true,
    status: 'failed',
    message: fatalError,
    steps,
    at: end.at,
    scenario,
    seed,
  }
}
