import { groupBy, sum } from '../../common/collections.ts'
import { pluralize } from '../../common/format.ts'
import type { Picture, TallyRow } from '../../report/explanation.ts'
import type { CheckResult } from '../../report/report.ts'
import type { PictureKind, Violation } from '../../rules/checks/finding.ts'
import { getBodyBytes } from '../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'

/** Leaves room for the code at 80×24. */
export const maxPictureRows = 5

/**
 * What a failed check's result needs for its picture. A tally is built here, from the messages that the check counted,
 * because a saved result can't tell which ones those were.
 */
export function describePicture(
  picture: PictureKind | undefined,
  { counted }: Violation,
): Pick<CheckResult, 'picture' | 'tally'> {
  if (!counted?.messages.length) return picture ? { picture } : {}
  return {
    picture: picture ?? 'tally',
    tally: buildTally(counted, picture === 'bytes' ? 'bytes' : 'messages'),
  }
}

/** A small cluster gets a row for each sender and message type. In a large one, the senders of each type share a row. */
function buildTally(
  { noun, messages, sizeOf = ({ event }) => getBodyBytes(event.body) }: NonNullable<Violation['counted']>,
  unit: 'bytes' | 'messages',
): Extract<Picture, { kind: 'tally' }> {
  const bySender = groupBy(messages, ({ event }) => `${event.src} ${event.body.type}`)
  const groups =
    bySender.size <= maxPictureRows ? bySender : groupBy(messages, ({ event }) => event.body.type)
  const countBytes = (group: SentMessage[]) => sum(group.map(sizeOf))
  const measure = (group: SentMessage[]) => (unit === 'bytes' ? countBytes(group) : group.length)
  const describeNodes = (nodes: string[]) =>
    nodes.length > 2 ? pluralize(nodes.length, 'node') : nodes.join(', ')
  const toRow = (group: SentMessage[]): TallyRow => {
    const [senders, receivers] = (['src', 'dest'] as const).map((end) => [
      ...new Set(group.map(({ event }) => event[end])),
    ]) as [string[], string[]]
    const types = [...new Set(group.map(({ event }) => event.body.type))]
    const route =
      senders.length > 2
        ? `from ${pluralize(senders.length, 'node')}`
        : `${senders.join(', ')} to ${describeNodes(receivers)}`
    return {
      label: types.length === 1 ? String(types[0]) : `${types.length} other types`,
      nodes: senders,
      count: measure(group),
      note: unit === 'bytes' ? `in ${pluralize(group.length, 'message')}, ${route}` : route,
    }
  }
  const sorted = [...groups.values()].sort((a, b) => measure(b) - measure(a))
  const lastRow = maxPictureRows - 1
  const rows =
    sorted.length > maxPictureRows ? [...sorted.slice(0, lastRow), sorted.slice(lastRow).flat()] : sorted
  const total = unit === 'bytes' ? pluralize(countBytes(messages), 'byte') : pluralize(messages.length, noun)
  const caption = `The ${total}, by message type${groups === bySender ? ' and sender' : ''}`
  return { kind: 'tally', unit, caption, rows: rows.map(toRow) }
}
