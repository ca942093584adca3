import { Box, Text } from 'ink'
import type { ReactNode } from 'react'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'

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
    <Box
      height={1}
      flexShrink={0}
      paddingX={1}
      columnGap={right ? 2 : 0}
      aria-label={[left, right].filter(Boolean).join('; ')}
    >
      <Box flexGrow={1} flexBasis={0} minWidth={8}>
        <Text wrap="truncate">{left}</Text>
      </Box>
      <Text wrap="truncate">{right}</Text>
    </Box>
  )
}

/** A row of tab names. Brackets mark the selected one, so it shows without color. */
export function Tabs({ names, selected }: { names: readonly string[]; selected: string }) {
  const { paint } = useTheme()
  const { columns } = useWindowSize()
  const position = `${names.indexOf(selected) + 1} of ${names.length}`
  const current = paint('title', `[${selected}]`)
  const fits = names.join('  ').length + 4 <= columns
  return (
    <Box flexShrink={0} paddingX={1} aria-label={`${selected} tab, ${position}.`}>
      <Text wrap="truncate">
        {fits
          ? names.map((name) => (name === selected ? current : ` ${name} `)).join('')
          : `${current} ${position}`}
      </Text>
    </Box>
  )
}
