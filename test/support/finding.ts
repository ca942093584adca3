import type { Finding, Violation } from '../../lib/grading/checks/finding.ts'

/** A finding's failure; an error where the check holds. */
export function expectFailure(finding: Finding): Violation {
  if (finding.kind === 'fails') return finding as Violation // LEGACY cast
  throw new Error('the check holds, and should not')
}
