import { Box, Text } from 'ink'
import type { Tone } from '../../text/paint.ts'
import { useTheme } from '../hooks/use-theme.ts'

type TableRowProps = { cells: string[]; widths: number[]; tone?: Tone | false; alignRight?: boolean }

/** One row of a table with fixed column widths. */
export function TableRow({ cells, widths, tone, alignRight }: TableRowProps) {
  const { paint } = useTheme()
  return (
    <Box flexShrink={0}>
      {Array.from(cells.entries(), ([column, cell]) => (
        <Box key={column} width={widths[column]} justifyContent={alignRight ? 'flex-end' : 'flex-start'}>
          <Text wrap="truncate">{tone ? paint(tone, cell) : cell}</Text>
        </Box>
      ))}
    </Box>
  )
}
