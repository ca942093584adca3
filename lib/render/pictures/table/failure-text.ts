// What a table says about its run's failure. Every word comes from the explanation.

import type { ExplainedFailure } from '../../../analysis/propagation/failure.ts'
import { groupBy } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { sanitize, wrapIndented } from '../../format/text.ts'
import type { RunViewerState } from '../../viewer/viewer-state.ts'
import { describeExplainedEvent } from '../../wording/explained-event.ts'
import { renderHeadline } from '../explanation/explanation.ts'
import { describeStateMarks } from '../history/cells.ts'

/** No lines if the run passed, or if it's a challenge, whose screen already states the symptom. */
export function renderFailureHeadline({ focus, network }: RunViewerState, style: RenderOptions): string[] {
  return focus && !network.isLive ? renderHeadline(focus.explanation, false, style) : []
}

/** A snapshot has no row for an event, so it lists the blamed event and the marks in time order. */
function listBlameLines({ explanation, blame }: ExplainedFailure, symbols: Symbols): string[] {
  const marked = blame.marks.flatMap((mark) => (mark.kind === 'event' ? mark.event : []))
  const events = explanation.events
    .filter((event) => event === blame.event || marked.includes(event))
    .map((event) => ({
      at: event.at,
      glyph: marked.includes(event) ? symbols.failed : symbols.pointer,
      text: sanitize(describeExplainedEvent(event).join(' ')),
    }))
  const states = [...groupBy(blame.marks, ({ at }) => at)].flatMap(([at, marks]) =>
    describeStateMarks(marks).map((text) => ({ at, glyph: symbols.failed, text: `${text}.` })),
  )
  return [...events, ...states]
    .sort((a, b) => a.at - b.at)
    .map(({ at, glyph, text }) => `${glyph} ${formatExactTime(at)}: ${text}`.trimStart())
}

/** The lines above a snapshot or a chart. */
export function renderFailure(viewer: RunViewerState, style: RenderOptions): string[] {
  const lines = viewer.focus ? listBlameLines(viewer.focus, style.symbols) : []
  return [
    ...renderFailureHeadline(viewer, style),
    ...lines.flatMap((line) => wrapIndented('  ', line, style.width)),
  ]
}

/** At most `height` lines, of which the last says that there were more. */
export function cropLines(lines: string[], height: number, { symbols }: RenderOptions): string[] {
  if (lines.length <= height) return lines
  return height < 2 ? [] : [...lines.slice(0, height - 1), `  ${symbols.ellipsis}`]
}
