import { findCauseStep, type Step } from '../../../grading/checks/steps.ts'

/** The simulated time in ms that every view gives for a check that failed at `at`. An action isn't missing before it's due. */
export function getFailureTime(at: number, steps: Step[] = []): number {
  const cause = findCauseStep(steps)
  return cause?.kind === 'missing' ? Math.max(at, cause.at) : at
}
