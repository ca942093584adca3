import { stripVTControlCharacters } from 'node:util'
import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { padEnd, truncate } from '../../../render/format/text.ts'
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

/** A `SelectList` that announces only its selection to a screen reader. */
export function ChoiceList({ items, selected }: { items: string[]; selected: number }) {
  if (!useIsScreenReaderEnabled()) return <SelectList items={items} selected={selected} />
  return <Text>{`${selected + 1} of ${items.length}: ${items[selected]?.trim()}`}</Text>
}

type SearchFieldProps = { prompt?: string; query: string; isFocused: boolean }

export function SearchField({ prompt = '/', query, isFocused }: SearchFieldProps) {
  const { paint } = useTheme()
  return (
    <Box flexShrink={0} aria-label={`Search: ${query}`}>
      <Text wrap="truncate-start">
        {paint('title', prompt)} {query}
        {isFocused && paint('selected', ' ')}
        {query === '' && paint('quiet', ' type to filter')}
      </Text>
    </Box>
  )
}
