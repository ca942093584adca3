import { pick } from 'es-toolkit/object'
import { formatFixedTime } from '../common/format.ts'
import type { Violation } from '../rules/checks/finding.ts'
import type { Step } from '../rules/checks/steps.ts'

/** The fields of a violation that appear in `--json` output. */
const fields = ['reason', 'message', 'at', 'value', 'nodes', 'winners', 'replyField', 'steps'] as const

export type FailureDetails = Pick<Violation, (typeof fields)[number]>

export function toFailureDetails(violation: Violation): FailureDetails {
  return pick(violation, fields)
}

/** "1.20 s  n2 sent 7 to n3." */
export function formatStep({ at, text }: Step): string {
  return `${formatStepTime(at)}  ${text}`
}

export function formatStepTime(ms: number): string {
  return formatFixedTime(ms, 2)
}
