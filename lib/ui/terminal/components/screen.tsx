import { Box } from 'ink'
import type { ReactNode } from 'react'
import { useTheme } from '../hooks/use-theme.ts'
import { StatusLine } from './status-line.tsx'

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
