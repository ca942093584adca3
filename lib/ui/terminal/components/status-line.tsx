import { Box, Text } from 'ink'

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
