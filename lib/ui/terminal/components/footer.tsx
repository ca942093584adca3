import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import { useTheme } from '../hooks/use-theme.ts'
import type { KeyHint } from '../keys/keymap.ts'

/** The available keys, most important first. Those that don't fit are hidden, except the last, which opens help. */
export function Footer({ hints, pinsLast = true }: { hints: KeyHint[]; pinsLast?: boolean }) {
  const { paint } = useTheme()
  const labels = hints.map(({ keys, label }) => `${paint('title', keys)} ${label}`)
  if (useIsScreenReaderEnabled()) return <Text>Keys: {labels.join(', ')}</Text>
  return (
    <Box height={1} flexShrink={0} paddingX={1} columnGap={2} overflowY="hidden">
      <Box flexGrow={1} flexBasis={0} flexWrap="wrap" columnGap={2}>
        {(pinsLast ? labels.slice(0, -1) : labels).map((label) => (
          <Text key={label}>{label}</Text>
        ))}
      </Box>
      {pinsLast && <Text>{labels.at(-1)}</Text>}
    </Box>
  )
}
