import { formatList, formatNumber } from '../../../common/format.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { type Step, step } from '../steps.ts'

/** Counts forwards by type if there are several types. This exposes acks that weren't sent as replies. */
export function describeMessageTypes(forwards: SentMessage[]): Step[] {
  const counts = new Map<string, number>()
  for (const { event } of forwards) counts.set(event.body.type, (counts.get(event.body.type) ?? 0) + 1)
  if (counts.size < 2) return []
  const totals = [...counts]
    .sort(([, a], [, b]) => b - a)
    .map(([type, count]) => `${formatNumber(count)} × "${type}"`)
  const text = `The forwards were ${formatList(totals)}. Every message without in_reply_to counts as a forward.`
  return [step.note(forwards.at(-1)?.event.at ?? 0, text)]
}
