import { formatExactTime } from '../../../common/format.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { sanitize, truncate, wrapIndented } from '../../format/text.ts'
import { hasRounds } from '../../models/cluster/gossip-rounds.ts'
import { hasReplicaState, type NetworkView } from '../../models/cluster/network-view.ts'
import { hasValueRows } from '../../models/table/node-rows.ts'
import type { TableCursor } from '../../models/table/table-model.ts'
import { getEvidence, type TableMode } from '../../models/viewer/table-subject.ts'
import { getTableCursor, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import { buildEvidenceView } from './evidence-view.ts'
import { buildRoundsView } from './rounds-view.ts'
import { buildPropagationView, describePropagation, type PropagationView, renderView } from './table-view.ts'
import { buildValueRowsView } from './value-rows-view.ts'

/** The Table tab, at the viewer's clock. */
export function renderRunTable(viewer: RunViewerState, mode: TableMode, canvas: Canvas): string[] {
  const { network } = viewer
  const cursor = getTableCursor(viewer)
  if (mode === 'rounds' && hasRounds(network))
    return renderView(buildRoundsView(network, cursor, canvas), canvas)
  if (mode === 'nodes' && hasReplicaState(network))
    return renderView(buildPropagationView(network, cursor, canvas), canvas)
  const evidence = getEvidence(viewer)
  return renderView(
    evidence ? buildEvidenceView(evidence, canvas) : buildReplicaView(network, cursor, canvas),
    canvas,
  )
}

/** The propagation table, in the layout that suits the size of the cluster. */
export function buildReplicaView(network: NetworkView, cursor: TableCursor, canvas: Canvas): PropagationView {
  return (hasValueRows(network) ? buildValueRowsView : buildPropagationView)(network, cursor, canvas)
}

/** What the failed check found, in at most `maxRows` lines. If the clock hasn't reached the failure, it says when that is. */
export function renderFailureBanner(
  { explanation, at }: RunViewerState,
  maxRows: number,
  { width, paint, symbols }: RenderOptions,
): string[] {
  if (explanation === undefined || maxRows < 1) return []
  const { required, message } = explanation.check
  const glyph = required ? paint('bad', `${symbols.failed} `) : paint('star', `${symbols.noStar} `)
  const failsAt = explanation.violation.at
  const when = required && at < failsAt ? paint('strong', `Fails at ${formatExactTime(failsAt)}: `) : ''
  const lines = wrapIndented(glyph, when + sanitize(message), width)
  const rest = lines.splice(maxRows).map((line) => line.trim())
  return lines.map((line, row) =>
    truncate([line, ...(row === maxRows - 1 ? rest : [])].join(' '), width, symbols.ellipsis),
  )
}

/** The Table tab in words, for screen readers. */
export function describeRunTable(viewer: RunViewerState, mode: TableMode): string {
  const evidence = mode === 'nodes' && hasReplicaState(viewer.network) ? undefined : getEvidence(viewer)
  if (evidence === undefined) return describePropagation(viewer.network, getTableCursor(viewer))
  const { caption, columns, rows, focusRow } = evidence
  const row = rows.at(focusRow)
  const cells = row?.cells.flatMap((cell, index) => (cell ? `${columns[index]?.heading}: ${cell}` : [])) ?? []
  return `${caption}. ${row?.isWrong ? 'Wrong: ' : ''}${cells.join(', ')}`
}
