import { Box, Text } from 'ink'
import { Paragraph } from './text.tsx'

type FieldProps = { label: string; labelWidth?: number; children: string }

/** Wrapped text with a hanging label. */
export function Field({ label, labelWidth = 1, children }: FieldProps) {
  return (
    <Box columnGap={1} flexShrink={0}>
      <Box minWidth={labelWidth} flexShrink={0}>
        <Text>{label}</Text>
      </Box>
      <Box flexGrow={1} flexBasis={0}>
        <Paragraph>{children}</Paragraph>
      </Box>
    </Box>
  )
}
