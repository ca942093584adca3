import type { RenderOptions } from '../../../render/format/render-options.ts'
import { renderNotes } from '../../../render/print/debrief-text.ts'
import type { Report } from '../../../report/report.ts'

/** A pass that `grade` saved advises `--race`. The result screen has its own line about races, which offers a key. */
export function renderResultNotes(report: Report, style: RenderOptions): string[] {
  const notes = (report.notes ?? []).filter(
    ({ id }) => id !== 'races-unchecked' || report.verdict !== 'passed',
  )
  return renderNotes({ ...report, notes }, style)
}
