import { Box, Text } from 'ink'

/** Rows from a plot or text renderer. Each gets one `<Text>`, and an ellipsis if it's too wide. */
export function Lines({ lines }: { lines: readonly string[] }) {
  return (
    <Box flexDirection="column" flexShrink={0}>
      {Array.from(lines.entries(), ([row, line]) => (
        <Text key={row} wrap="truncate">
          {line || ' '}
        </Text>
      ))}
    </Box>
  )
}
