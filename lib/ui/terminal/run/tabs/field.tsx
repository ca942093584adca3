import { Box, Text } from 'ink'
import { Paragraph } from '../../components/paragraph.tsx'

/** Wrapped text with a hanging label. */
export function Field({
  label,
  labelWidth,
  children,
}: {
  label: string
  labelWidth?: number
  children: string
}) {
  return (
    <Box columnGap={1} flexShrink={0}>
      <Box minWidth={labelWidth ?? 1} flexShrink={0}>
        <Text>{label}</Text>
      </Box>
      <Box flexGrow={1} flexBasis={0}>
        <Paragraph>{children}</Paragraph>
      </Box>
    </Box>
  )
}
