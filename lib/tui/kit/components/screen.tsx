import { Box, Text, useWindowSize } from 'ink'
import { createContext, type ReactNode, useContext } from 'react'
import { measureWidth } from '../../../render/format/text.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { PaddedText } from './text.tsx'

/** `mark` goes before a screen's status. Without one, `tip` does, if there's room. `error` goes below the screen. */
export type SaveStatus = { mark?: string; tip?: string | undefined; error?: string | undefined }

export const SaveStatusContext = createContext<SaveStatus>({})

/** The title row's padding and gap. */
const titleRowSpacing = 4

/** Everything above the footer: a title row, then the children in a column. */
export function Screen({ title, status, children }: { title: string; status?: string; children: ReactNode }) {
  const { paint, symbols } = useTheme()
  const { columns } = useWindowSize()
  const { mark, tip, error } = useContext(SaveStatusContext)
  const prefix = (text: string | undefined) => [text, status].filter(Boolean).join(symbols.separator)
  const hasRoom = measureWidth(title + prefix(tip)) + titleRowSpacing <= columns
  return (
    <Box flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden">
      <StatusLine left={paint('title', title)} right={prefix(mark || (hasRoom ? tip : ''))} />
      {children}
      {error && <PaddedText>{error}</PaddedText>}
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
