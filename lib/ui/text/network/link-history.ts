import type { Canvas } from '../../format/render-options.ts'
import { padStart, pluralize, wrapIndented } from '../../format/text.ts'
import type { LinkHistory } from '../../models/network/link-history.ts'
import { describeLinkHistory, formatHistoryTitle } from '../../models/network/link-wording.ts'
import { renderRule } from '../table/table-view.ts'

/** A heading and the latest events that fit. Empty if too few do. */
export function renderLinkHistory(history: LinkHistory, canvas: Canvas): string[] {
  const { width, height, paint } = canvas
  const rows = describeLinkHistory(history).slice(-height)
  const timeWidth = Math.max(...rows.map(({ time }) => time.length))
  const entries = rows.map(({ time, text, isProblem }) =>
    wrapIndented(
      `${paint('quiet', padStart(time, timeWidth))}  `,
      isProblem ? paint('bad', text) : text,
      width,
    ),
  )
  while (entries.length > 0 && entries.flat().length >= height) entries.shift()
  const omitted = history.events.length - entries.length
  // One event out of several says little, unless it's the one that went wrong.
  if (entries.length === 0 || (entries.length === 1 && omitted > 0 && !rows.at(-1)?.isProblem)) return []
  const note = omitted > 0 ? paint('quiet', ` (${pluralize(omitted, 'earlier event')} hidden)`) : ''
  return [renderRule(paint('strong', formatHistoryTitle(history)) + note, canvas), ...entries.flat()]
}
