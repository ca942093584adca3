import { formatTable, type TableData } from '../../format/table.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { Lines } from './lines.tsx'

/** Aligned columns under a bold header. A row is one `<Text>`, because a `<Box>` per cell is too slow to animate. */
export function Table(table: TableData) {
  return <Lines lines={formatTable(table, useTheme())} />
}
