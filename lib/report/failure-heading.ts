import { crashCheckId } from '../rules/checks/crash-steps.ts'
import type { CheckResult } from './report.ts'

const onlyWritten = 'Returns only values that were written'
const ownWrites = 'Returns the writes that it has acknowledged'
const eachOnce = 'Returns each value once'

const headingsByReason = new Map([
  ['value-disappeared', 'Never loses a stored value'],
  ['acked-write-not-visible', ownWrites],
  ['ack-before-store', ownWrites],
  ['key-not-found', ownWrites],
  ['phantom-value', onlyWritten],
  ['coerced-value', onlyWritten],
  ['value-changed', onlyWritten],
  ['unwritten-key-found', onlyWritten],
  ['premature-value', 'Returns a value only after its write arrives'],
  ['duplicate-value', eachOnce],
  ['duplicate-version', eachOnce],
])

/** Usually the check's name. "Follows the protocol" suggests a malformed reply, so a lost or wrong value has its own. */
export function getFailureHeading({
  id,
  name,
  reason = '',
}: Pick<CheckResult, 'id' | 'name' | 'reason'>): string {
  if (id === crashCheckId) return 'The program failed here'
  return id === 'protocol' ? (headingsByReason.get(reason) ?? name) : name
}
