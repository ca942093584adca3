import { pick } from 'es-toolkit/object'
import { formatExactTime } from '../common/format.ts'
import type { Violation } from '../rules/checks/finding.ts'
import type { Step } from '../rules/checks/steps.ts'

/** The fields of a violation that appear in `--json` output. */
const fields = [
  'reason',
  'message',
  'at',
  'value',
  'nodes',
  'winners',
  'isUndecided',
  'replyField',
  'steps',
] as const

export type FailureDetails = Pick<Violation, (typeof fields)[number]>

export function toFailureDetails(violation: Violation): FailureDetails {
  return pick(violation, fields)
}

/** "1.200 s  n2 sent 7 to n3." */
export function formatStep({ at, text }: Step): string {
  return `${formatExactTime(at)}  ${text}`
}
