import { Box, Text } from 'ink'
import type { ReactNode } from 'react'
import { useTheme } from '../hooks/use-theme.ts'

/** Everything above the footer: a title row, then the children in a column. */
export function Screen({ title, status, children }: { title: string; status?: string; children: ReactNode }) {
  const { paint } = useTheme()
  return (
    <Box flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden">
      <StatusLine left={paint('title', title)} right={status} />
      {children}
    </Box>
  )
}

/** One row with text at both ends. The left side is shortened first. */
export function StatusLine({ left, right = '' }: { left: string; right?: string | undefined }) {
  return (
    <Box height={1} flexShrink={0} paddingX={1} columnGap={right ? 2 : 0}>
      <Box flexGrow={1} flexBasis={0} minWidth={8}>
        <Text wrap="truncate">{left}</Text>
      </Box>
      <Text wrap="truncate">{right}</Text>
    </Box>
  )
}
