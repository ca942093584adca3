import { stripVTControlCharacters } from 'node:util'
import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { padEnd, truncate } from '../../../render/format/text.ts'
import { useTheme } from '../hooks/use-theme.ts'
import type { EditableText } from '../keys/edit-text.ts'
import { ScrollText } from './scroll-view.tsx'
import { TextField } from './text-field.tsx'

/** A heading can't be selected. */
export type ListRow = string | { heading: string }

type SelectListProps = { items: ListRow[]; selected: number; hasMarkerInBorder?: boolean }

/** One item per row, scrolled to keep the selection in view. The keymap moves `selected`, which doesn't count headings. */
export function SelectList({ items, selected, hasMarkerInBorder = false }: SelectListProps) {
  const itemRows = [...items.keys()].filter((row) => typeof items[row] === 'string')
  const focusRow = itemRows[selected]
  function render({ width, paint, symbols }: RenderOptions) {
    const lines = items.map((item, row) => {
      const text = typeof item === 'string' ? item : paint('title', item.heading)
      if (row !== focusRow) return truncate(` ${text}`, width, symbols.ellipsis)
      const line = truncate(symbols.pointer + stripVTControlCharacters(text), width, symbols.ellipsis)
      return paint('selected', padEnd(line, width))
    })
    // A heading on the last visible row would have nothing under it.
    const slice = (start: number, end: number) =>
      typeof items[end - 1] === 'object' ? [...lines.slice(start, end - 1), ''] : lines.slice(start, end)
    return { length: lines.length, slice }
  }
  return (
    <ScrollText render={render} focusRow={focusRow} isActive={false} hasMarkerInBorder={hasMarkerInBorder} />
  )
}

/** A `SelectList` that announces only its selection to a screen reader. */
export function ChoiceList({ items, selected }: { items: string[]; selected: number }) {
  if (!useIsScreenReaderEnabled()) return <SelectList items={items} selected={selected} />
  return <Text>{`${selected + 1} of ${items.length}: ${items[selected]?.trim()}`}</Text>
}

type SearchFieldProps = { prompt?: string; query: EditableText; isFocused: boolean }

export function SearchField({ prompt = '/', query, isFocused }: SearchFieldProps) {
  const { paint } = useTheme()
  return (
    <Box flexShrink={0} columnGap={1}>
      <Text aria-label="Search:">{paint('title', prompt)}</Text>
      <TextField field={query} hasCursor={isFocused} placeholder=" type to filter" />
    </Box>
  )
}
