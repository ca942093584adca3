import { isCompactRun } from '../../../analysis/table/build-frame.ts'
import type { Canvas } from '../../format/render-options.ts'
import { buildViewerFrame, type TableMode } from '../../viewer/table-view.ts'
import type { RunViewerState } from '../../viewer/viewer-state.ts'
import { countFrameRows, renderFrame } from './frame-text.ts'

/** The run's table at the viewer's clock, with as many rows as fit. */
export function renderRunTable(viewer: RunViewerState, mode: TableMode, canvas: Canvas): string[] {
  const maxRows = countFrameRows(canvas.height, mode === 'overview' && isCompactRun(viewer.network))
  return renderFrame(buildViewerFrame(viewer, mode, maxRows), canvas)
}
