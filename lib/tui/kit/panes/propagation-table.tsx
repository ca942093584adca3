import { Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { buildTableFrame } from '../../../analysis/table/build-frame.ts'
import { renderFailure } from '../../../render/pictures/table/failure-text.ts'
import { describeFrame } from '../../../render/pictures/table/frame-text.ts'
import { renderRunTable } from '../../../render/pictures/table/run-table.ts'
import { buildViewerFrame, getFrameOptions, type TableMode } from '../../../render/viewer/table-view.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Plot } from '../components/plot.tsx'
import { useTheme } from '../hooks/use-theme.ts'

/** Fills its parent with a headline, the table at the viewer's clock, and a legend. */
export function PropagationTable({
  viewer,
  mode = 'overview',
}: {
  viewer: RunViewerState
  mode?: TableMode
}) {
  const theme = useTheme()
  const { columns } = useWindowSize()
  if (useIsScreenReaderEnabled()) {
    // A whole overview takes too long to read out, so it has only the selected item.
    const frame =
      mode === 'overview'
        ? buildTableFrame(viewer.network, viewer.at, {
            ...getFrameOptions(viewer),
            rows: 'items',
            maxRows: 1,
          })
        : buildViewerFrame(viewer, mode, Infinity)
    return (
      <Text>{[...renderFailure(viewer, { ...theme, width: columns }), describeFrame(frame)].join('\n')}</Text>
    )
  }
  return <Plot draw={(canvas) => renderRunTable(viewer, mode, canvas)} />
}
