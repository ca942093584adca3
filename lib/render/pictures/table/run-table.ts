import { isCompactRun } from '../../../analysis/table/build-frame.ts'
import type { Canvas } from '../../format/render-options.ts'
import { buildViewerFrame, type TableMode } from '../../viewer/table-view.ts'
import type { RunViewerState } from '../../viewer/viewer-state.ts'
import { cropLines, renderFailure } from './failure-text.ts'
import { countFrameRows, renderFrame } from './frame-text.ts'

/** A failure's text leaves at least this many lines for the table. */
const minTableHeight = 5

/** The run's table at the viewer's clock, with as many rows as fit. */
export function renderRunTable(viewer: RunViewerState, mode: TableMode, canvas: Canvas): string[] {
  const failure = cropLines(renderFailure(viewer, canvas), canvas.height - minTableHeight, canvas)
  const height = canvas.height - failure.length
  const maxRows = countFrameRows(height, mode === 'overview' && isCompactRun(viewer.network))
  // A failed run's frame has no headline of its own.
  const frame = buildViewerFrame(viewer, mode, viewer.focus ? maxRows + 1 : maxRows)
  return [...failure, ...renderFrame(frame, { ...canvas, height })]
}
