import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { formatList, formatNumber } from '../format.ts'

/** What sorts of message forwards were, where there are several: an acknowledgement that is no answer counts, too. */
export function describeMessageTypes(forwards: SentMessage[]): string[] {
  const types = new Map<string, number>()
  for (const { event } of forwards) types.set(event.body.type, (types.get(event.body.type) ?? 0) + 1)
  if (types.size < 2) return []
  const most = [...types]
    .sort(([, a], [, b]) => b - a)
    .map(([type, times]) => `${formatNumber(times)} × "${type}"`)
  return [`They were ${formatList(most)}. Every message that is not an answer counts as a forward.`]
}
