import { Box, Text, Transform } from 'ink'
import type { ReactNode } from 'react'

// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI styles start with ESC
const leadingSpace = /^((?:\u001b\[[\d;]*m)*) /

/** Wrapped prose. A plain `<Text>` starts a row with a space if the previous row is exactly full. */
export function Paragraph({ children }: { children: ReactNode }) {
  return <Transform transform={(row) => row.replace(leadingSpace, '$1')}>{children}</Transform>
}

/** Text at its natural height, with the same side margins as a screen's title. */
export function PaddedText({ children }: { children: ReactNode }) {
  return (
    <Box flexShrink={0} paddingX={1}>
      <Text>{children}</Text>
    </Box>
  )
}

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
