import { formatExactTime } from '../../common/format.ts'
import type { Arrow } from '../../report/explanation.ts'

/** What follows an arrow's label, such as "(in flight)". Empty for a message that simply arrived. */
export function describeDelivery({ outcome, dropReason, sentAt }: Arrow): string {
  if (outcome !== 'delivered') return `(${dropReason ?? 'in flight'})`
  return sentAt === undefined ? '' : `(sent ${formatExactTime(sentAt)})`
}
