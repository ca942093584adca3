import { formatFileName } from '../../common/file-name.ts'
import type { TableProgram, TableRun } from '../../demos/table-run.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderTable } from '../format/simple-table.ts'
import { joinParagraphs, sanitize, wrap } from '../format/text.ts'
import { renderWholeHistory } from '../pictures/history/history-text.ts'
import { describeVerdict } from '../wording/verdict-wording.ts'
import { renderErrorDetails } from './report-text.ts'

type FinishedRun = Extract<TableRun, { kind: 'finished' }>

/** Says what the example is, and whose program ran. */
export function describeTableSetup(program: TableProgram, run: TableRun): string {
  const name = {
    own: `your program (${sanitize(formatFileName(program.file))})`,
    reference: 'our solution',
    stub: 'our solution, because your file is still the stub',
    'no-workspace': 'our solution',
  }[program.kind]
  if (run.kind !== 'finished') return `This is ${name}.`
  const note = program.kind !== 'own' && run.solutionNote ? ` ${run.solutionNote}` : ''
  return `${run.setup}\nThis is ${name}.${note}`
}

/** What follows the table's last row: the task's metrics for both designs, and the rule that the run broke, if any. */
export function renderTableEnding(
  program: TableProgram,
  { comparison, table }: FinishedRun,
  earlier: string[],
  { paint, symbols, width }: RenderOptions,
): string[] {
  const { headings, earlierDesign, current } = comparison
  const isOwn = program.kind === 'own'
  const rows = [
    ...(earlier.length > 0 ? [[`Our baseline: ${earlierDesign}`, ...earlier]] : []),
    [isOwn ? 'Your program' : 'Our solution', ...current.map((text) => sanitize(text))],
  ]
  const metrics = renderTable({ head: ['', ...headings], rows, align: ['left'] }, width, paint)
  if (table.violation)
    return [...metrics, ...wrap(paint('bad', `${symbols.failed} ${sanitize(table.violation)}`), width)]
  return isOwn ? [...metrics, ...wrap('This is one example, not a grading.', width)] : metrics
}

/** The whole table and its ending, or why there's no table. */
export function renderTableRun(
  program: TableProgram,
  run: TableRun,
  earlier: string[],
  style: RenderOptions,
): string[] {
  const { paint, symbols, width } = style
  const renderFailure = (text: string) => wrap(paint('bad', `${symbols.failed} ${sanitize(text)}`), width)
  switch (run.kind) {
    case 'finished':
      return joinParagraphs([
        renderWholeHistory(run.table, style),
        renderTableEnding(program, run, earlier, style),
      ])
    case 'error':
      return [
        ...renderFailure(describeVerdict({ ...run.error, checks: [], durationMs: 0 })),
        ...renderErrorDetails(run.error, style),
      ]
    case 'unreadable':
      return renderFailure(`Can't read the state of ${run.node}: ${run.detail}.`)
    case 'no-state':
      return renderFailure('No node reported any state, so the table is empty.')
  }
}
