import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import type { TableCursor } from '../../models/table/table-model.ts'
import { buildRoundsView } from '../../text/table/rounds-view.ts'
import {
  buildPropagationView,
  describePropagation,
  type PropagationView,
} from '../../text/table/table-view.ts'
import { Lines, Table } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'

type PropagationTableProps = TableCursor & { network: NetworkView; mode?: 'nodes' | 'rounds' }

/** Fills its parent with the state of a run at time `at`: one row per node, or one per gossip round. */
export function PropagationTable({ network, mode = 'nodes', ...cursor }: PropagationTableProps) {
  const theme = useTheme()
  const [ref, size] = useBoxSize()
  if (useIsScreenReaderEnabled() && mode === 'nodes')
    return <Text>{describePropagation(network, cursor)}</Text>
  const buildView = mode === 'rounds' ? buildRoundsView : buildPropagationView
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden">
      {size.width > 0 && <TableView {...buildView(network, cursor, { ...theme, ...size })} />}
    </Box>
  )
}

function TableView({ summary, overflow, caption, table, notes }: PropagationView) {
  const { paint } = useTheme()
  return (
    <Box flexDirection="column" flexShrink={0}>
      <Box columnGap={overflow ? 2 : 0}>
        <Box flexGrow={1} flexBasis={0}>
          <Text wrap="truncate">{paint('strong', summary)}</Text>
        </Box>
        <Text wrap="truncate">{paint('accent', overflow)}</Text>
      </Box>
      <Lines lines={caption} />
      <Table {...table} />
      <Lines lines={notes} />
    </Box>
  )
}
