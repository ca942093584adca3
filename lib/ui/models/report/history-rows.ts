import { basename } from 'node:path'
import { formatNumber } from '../../../common/format.ts'
import type {
  HistoryChange,
  HistoryTrigger,
  VariableEdit,
  VariableHistoryEntry,
} from '../../../grading/report/variable-history.ts'
import type { Symbols } from '../../format/symbols.ts'
import { sanitize, truncate } from '../../format/text.ts'

export const historyTitle = 'What your variables did (selected changes)'

const maxKeyWidth = 24
const maxValueWidth = 48

export type HistoryRow = { at: number; node: string; trigger: string; changes: string[] }

/** Words a history for any view. A line in `gradedFile` is cited without the file's name. */
export function listHistoryRows(
  history: VariableHistoryEntry[],
  gradedFile: string,
  symbols: Symbols,
): HistoryRow[] {
  const cite = ({ source }: HistoryChange) => {
    if (source === undefined) return ''
    return source.file === basename(gradedFile)
      ? ` (line ${source.line})`
      : ` (${source.file}:${source.line})`
  }
  return history.map(({ at, node, trigger, changes }) => ({
    at,
    node: clean(node),
    trigger: clean(describeTrigger(trigger, symbols)),
    changes: changes.map((change) => clean(describeChange(change, symbols) + cite(change))),
  }))
}

const clean = (text: string) => sanitize(text).replaceAll('\n', ' ')

function describeTrigger(trigger: HistoryTrigger | undefined, { ellipsis }: Symbols): string {
  if (trigger?.kind !== 'message') return trigger?.kind ?? ''
  return `${truncate(trigger.type, maxKeyWidth, ellipsis)} from ${trigger.from}`
}

export function describeChange(change: VariableEdit, { arrows, ellipsis }: Symbols): string {
  const name = change.path.map((key) => truncate(key, maxKeyWidth, ellipsis)).join('.')
  const shorten = (text: string) => truncate(text, maxValueWidth, ellipsis)
  if (change.kind === 'value') {
    const { from, to } = change
    if (to === undefined) return `deleted ${name}`
    return from === undefined
      ? `set ${name} to ${shorten(to)}`
      : `${name}: ${shorten(from)} ${arrows.right} ${shorten(to)}`
  }
  const shown = change.members.join(', ').length > maxValueWidth ? change.members.slice(0, 1) : change.members
  const omitted = change.count - shown.length
  const members = shown.map(shorten).join(', ') + (omitted > 0 ? ` and ${formatNumber(omitted)} more` : '')
  return change.kind === 'added' ? `added ${members} to ${name}` : `removed ${members} from ${name}`
}
