import { formatExactTime } from '../../../common/format.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { sanitize, truncate, wrap } from '../../format/text.ts'
import { hasRounds } from '../../models/cluster/gossip-rounds.ts'
import { hasReplicaState, type NetworkView } from '../../models/cluster/network-view.ts'
import { hasValueRows } from '../../models/table/node-rows.ts'
import type { TableCursor } from '../../models/table/table-model.ts'
import { getEvidence, getEvidenceKind, type TableMode } from '../../models/viewer/table-subject.ts'
import { getTableCursor, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import { buildEvidenceView } from './evidence-view.ts'
import { buildRoundsView } from './rounds-view.ts'
import {
  buildPropagationView,
  describePropagation,
  type PropagationView,
  renderRule,
  renderView,
} from './table-view.ts'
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

/** The failed check may take one row in this many. */
const rowsPerFailureRow = 4

/**
 * The table and the check that failed. A propagation table has its own headline, so the check goes below it. During
 * playback, the check is a single line above the table.
 */
export function renderTableWithFailure(viewer: RunViewerState, mode: TableMode, canvas: Canvas): string[] {
  const maxRows = Math.floor(canvas.height / rowsPerFailureRow)
  const isBelow = mode !== 'overview' || getEvidenceKind(viewer) === 'replicas'
  const failure = renderFailedCheck(
    viewer,
    isBelow && viewer.isPlaying ? Math.min(1, maxRows) : maxRows,
    canvas,
  )
  const height = canvas.height - failure.length
  const table = renderRunTable(viewer, mode, { ...canvas, height })
  const padding = Array<string>(Math.max(0, height - table.length)).fill('')
  if (failure.length === 0) return table
  if (!isBelow) return [...failure, ...padding.slice(0, 1), ...table]
  return viewer.isPlaying ? [...failure, ...table] : [...table, ...padding, ...failure]
}

/** The check's name and message, in at most `maxRows` lines. If the clock is before the failure, it says when that is. */
function renderFailedCheck(
  { explanation, at, isPlaying }: RunViewerState,
  maxRows: number,
  style: RenderOptions,
): string[] {
  if (explanation === undefined || maxRows < 1) return []
  const { width, paint, symbols } = style
  const { required, name, message } = explanation.check
  const failsAt = explanation.violation.at
  const verdict = at < failsAt && !isPlaying ? `Fails at ${formatExactTime(failsAt)}` : 'Failed'
  const label = required
    ? paint('bad', `${symbols.failed} ${verdict}:`)
    : paint('star', `${symbols.noStar} Missed:`)
  const heading = `${label} ${paint('strong', sanitize(name))}`
  const lines = wrap(sanitize(message), width)
  const wrapped = wrap(heading, width)
  if (wrapped.length > 1 && wrapped.length + lines.length <= maxRows)
    return [...wrapped.slice(0, -1), renderRule(wrapped.at(-1) ?? '', style), ...lines]
  const title = renderRule(heading, style)
  if (maxRows === 1) return [title]
  const rest = lines.splice(maxRows - 2).join(' ')
  return [title, ...lines, ...(rest ? [truncate(rest, width, symbols.ellipsis)] : [])]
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
