import type { Finding } from '../../lib/grading/checks/finding.ts'

/** A finding's failure; an error where the check holds. */
export function expectFailure(finding: Finding): Finding & { kind: 'fails' } {
  if (finding.kind === 'fails') return finding
  throw new Error('the check holds, and should not')
}
