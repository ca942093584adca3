import type { RenderOptions } from '../../format/render-options.ts'
import { sanitize, wrap } from '../../format/text.ts'
import { renderComparison, renderComparisonIntro } from '../../text/comparison/comparison-text.ts'
import { renderOwnComparison } from '../../text/comparison/own-comparison.ts'
import { renderEnding } from '../../text/ending-text.ts'
import type { Measurement } from '../state/study.ts'
import type { ComparisonItem } from '../state/study-items.ts'

type ComparisonView = { isOpen: boolean; measurement: Measurement | undefined; hasEnding: boolean }

const ownIntro =
  "Your program for each broadcast task that you've passed, on one workload, with and without faults."

/** Describes a comparison until it has run, and then shows its results. */
export function renderComparisonItem(
  item: ComparisonItem,
  { isOpen, measurement, hasEnding }: ComparisonView,
  style: RenderOptions,
): string[] {
  const { width, paint, symbols } = style
  const intro =
    'isOwn' in item
      ? [paint('title', item.title), ...wrap(ownIntro, width)]
      : renderComparisonIntro(item, style)
  const renderStatus = (text: string) => [...intro, '', ...wrap(text, width)]
  if (!isOpen) return intro
  switch (measurement?.kind) {
    case undefined:
      return renderStatus(`Running the programs${symbols.ellipsis} Press esc to cancel.`)
    case 'error':
      return renderStatus(paint('bad', sanitize(measurement.message)))
    case 'designs':
      return renderComparison(measurement.result, style)
    case 'own': {
      const { entries, comparison } = measurement.ending
      if (comparison.rows.length === 0) return renderStatus("You haven't passed a broadcast task yet.")
      // This pane starts at the top, so the ending goes first. On the command line, it comes last.
      const ending = hasEnding
        ? [...renderEnding({ entries, comparison: { ...comparison, rows: [] } }, style), '']
        : []
      return [...ending, ...renderOwnComparison(comparison, style)]
    }
  }
}
