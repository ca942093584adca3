import type { CheckResult } from '../../../grading/report/report.ts'
import type { Canvas } from '../../format/render-options.ts'
import { makeNonBreaking, pluralize, sanitize, wrapWithin } from '../../format/text.ts'
import type { InvalidEdge } from '../../models/cluster/invalid-edges.ts'
import type { EvidenceTable } from '../../models/evidence/evidence-table.ts'
import { buildEvidenceView } from '../table/evidence-view.ts'
import { renderView } from '../table/table-view.ts'

/** The column headings and one row. */
const minTableRows = 2
const maxTableRows = 9
const maxMessageRows = 3

/** The failed check's message, if the clock has reached it, above the requests or messages that fit. */
export function renderFailureEvidence(
  evidence: EvidenceTable,
  check: CheckResult | undefined,
  canvas: Canvas,
): string[] {
  const message = check
    ? renderProblem(sanitize(check.message), Math.min(maxMessageRows, canvas.height), canvas)
    : []
  const height = Math.min(maxTableRows, canvas.height - Math.max(1, message.length))
  // The picture already shows a tree.
  if (evidence.kind === 'tree' || height < minTableRows) return message
  const view = buildEvidenceView(evidence, { ...canvas, height: height + 1 })
  const [caption = '', ...table] = renderView(view, canvas)
  return [...(check ? message : [caption]), ...table.slice(0, height)]
}

/** The picture can't draw every edge of a graph that isn't a tree, so this names them, in a quarter of the canvas. */
export function renderInvalidEdges(edges: InvalidEdge[], canvas: Canvas): string[] {
  const oneSided = edges
    .filter(({ kind }) => kind === 'one-sided')
    .map(({ from, to }) => makeNonBreaking(`${from} lists ${to}`))
  const cycles = edges.filter(({ kind }) => kind === 'cycle').map(({ from, to }) => `${from}-${sanitize(to)}`)
  const sentences: string[] = []
  if (oneSided.length > 0)
    sentences.push(`${pluralize(oneSided.length, 'edge')} listed by only one end: ${oneSided.join(', ')}.`)
  if (cycles.length > 0)
    sentences.push(`${pluralize(cycles.length, 'edge')} closing a cycle: ${cycles.join(', ')}.`)
  const loops = edges.filter(({ kind }) => kind === 'self').map(({ from }) => from)
  if (loops.length > 0) sentences.push(`Listed as its own neighbor: ${loops.join(', ')}.`)
  return renderProblem(sentences.join(' '), Math.floor(canvas.height / 4), canvas)
}

function renderProblem(text: string, maxRows: number, { width, paint, symbols }: Canvas): string[] {
  return wrapWithin(text, width, maxRows, symbols.ellipsis).map((line) => paint('bad', line))
}
