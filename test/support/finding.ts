import type { Finding, Violation } from '../../lib/rules/checks/finding.ts'

export function expectFailure(finding: Finding): Violation {
  if (finding.kind === 'fails') return finding
  throw new Error('Expected the check to fail, but it passed')
}
