import { Box, Text } from 'ink'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'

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
