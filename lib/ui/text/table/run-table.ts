import { formatExactTime } from '../../../common/format.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { sanitize, wrapWithin } from '../../format/text.ts'
import { hasRounds } from '../../models/cluster/gossip-rounds.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import type { FailureFocus } from '../../models/playback/failure-focus.ts'
import { getFailureTime } from '../../models/report/failure-time.ts'
import { hasValueRows } from '../../models/table/node-rows.ts'
import type { TableCursor } from '../../models/table/table-model.ts'
import type { TableMode } from '../../models/viewer/table-subject.ts'
import { getTableCursor, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import { buildRoundsView } from './rounds-view.ts'
import { buildPropagationView, type PropagationView, renderRule, renderView } from './table-view.ts'
import { buildValueRowsView } from './value-rows-view.ts'

/** The Table tab, at the viewer's clock. */
export function renderRunTable(viewer: RunViewerState, mode: TableMode, canvas: Canvas): string[] {
  const { network } = viewer
  const cursor = getTableCursor(viewer)
  if (mode === 'rounds' && hasRounds(network))
    return renderView(buildRoundsView(network, cursor, canvas), canvas)
  if (mode === 'nodes') return renderView(buildPropagationView(network, cursor, canvas), canvas)
  return renderView(buildReplicaView(network, cursor, canvas), canvas)
}

/** The propagation table, in the layout that suits the size of the cluster. */
export function buildReplicaView(network: NetworkView, cursor: TableCursor, canvas: Canvas): PropagationView {
  return (hasValueRows(network) ? buildValueRowsView : buildPropagationView)(network, cursor, canvas)
}

/** The failed check's message may take one row in this many. */
const rowsPerMessageRow = 5

/** The table, and then the check that the run broke. During playback, the check is a single line above the table. */
export function renderTableWithFailure(viewer: RunViewerState, mode: TableMode, canvas: Canvas): string[] {
  const { focus, isPlaying } = viewer
  const maxRows = Math.floor(canvas.height / rowsPerMessageRow)
  if (focus === undefined || maxRows < 1) return renderRunTable(viewer, mode, canvas)
  const heading = formatCheckHeading(viewer, focus, canvas)
  if (isPlaying || maxRows === 1)
    return [
      renderRule(heading, canvas),
      ...renderRunTable(viewer, mode, { ...canvas, height: canvas.height - 1 }),
    ]

  const wrapToRows = (text: string, rows: number) =>
    wrapWithin(text, canvas.width, rows, canvas.symbols.ellipsis)
  const headingLines = wrapToRows(heading, Math.max(1, maxRows - 1))
  const check = headingLines.with(-1, renderRule(headingLines.at(-1) ?? '', canvas))
  const below = [...check, ...wrapToRows(sanitize(focus.check.message), maxRows)]
  const height = canvas.height - below.length
  const table = renderRunTable(viewer, mode, { ...canvas, height })
  const padding = Array<string>(Math.max(0, height - table.length)).fill('')
  return [...table, ...padding, ...below]
}

/** If the clock is before the failure, this says when that is. */
function formatCheckHeading(
  { at }: RunViewerState,
  { check, violation }: FailureFocus,
  { paint, symbols }: RenderOptions,
): string {
  // `rewindToStep` postpones the violation by an instant.
  const failsAt = getFailureTime(check.at ?? violation.at, check.steps ?? [])
  const verdict = at < failsAt ? `Fails at ${formatExactTime(failsAt)}` : 'Failed'
  const label = check.required
    ? paint('bad', `${symbols.failed} ${verdict}:`)
    : paint('star', `${symbols.noStar} Missed:`)
  return `${label} ${paint('strong', sanitize(check.name))}`
}
