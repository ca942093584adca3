import { stripVTControlCharacters } from 'node:util'
import { Box, Text } from 'ink'
import type { RenderOptions } from '../../text/render-options.ts'
import { padEnd, truncate } from '../../text/text.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { ScrollText } from './scroll-view.tsx'

/** One item per row, scrolled to keep the selection in view. The keymap moves the selection. */
export function SelectList({ items, selected }: { items: string[]; selected: number }) {
  const render = ({ width, paint, symbols }: RenderOptions) =>
    items.map((item, index) => {
      if (index !== selected) return truncate(` ${item}`, width, symbols.ellipsis)
      const row = truncate(symbols.pointer + stripVTControlCharacters(item), width, symbols.ellipsis)
      return paint('selected', padEnd(row, width))
    })
  return <ScrollText render={render} focusRow={selected} isActive={false} />
}

export function SearchField({ query, isFocused }: { query: string; isFocused: boolean }) {
  const { paint } = useTheme()
  return (
    <Box flexShrink={0} aria-label={`Search: ${query}`}>
      <Text wrap="truncate-start">
        {paint('title', '/')} {query}
        {isFocused && paint('selected', ' ')}
        {query === '' && paint('quiet', ' type to filter')}
      </Text>
    </Box>
  )
}
