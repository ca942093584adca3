import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import type { TableMode } from '../../models/viewer/table-subject.ts'
import { getTableCursor, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import { renderRunTable, renderTableWithFailure } from '../../text/table/run-table.ts'
import { describePropagation } from '../../text/table/table-view.ts'
import { Lines } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'

type PropagationTableProps = { viewer: RunViewerState; mode?: TableMode; hasBanner?: boolean }

/** Fills its parent with the run's failure, if it has one, and its table at the viewer's clock. */
export function PropagationTable({ viewer, mode = 'overview', hasBanner = true }: PropagationTableProps) {
  const theme = useTheme()
  const [ref, size] = useBoxSize()
  if (useIsScreenReaderEnabled() && mode !== 'rounds')
    return <Text>{describePropagation(viewer.network, getTableCursor(viewer))}</Text>
  const render = hasBanner ? renderTableWithFailure : renderRunTable
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden">
      {size.width > 0 && <Lines lines={render(viewer, mode, { ...theme, ...size })} />}
    </Box>
  )
}
