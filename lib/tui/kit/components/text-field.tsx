import { Box, Text } from 'ink'
import type { ReactNode } from 'react'
import { escapeText } from '../../../common/escape.ts'
import { paintPlain } from '../../../render/format/paint.ts'
import { measureWidth, segmentGraphemes } from '../../../render/format/text.ts'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { type Theme, useTheme } from '../hooks/use-theme.ts'
import type { EditableText } from '../keys/edit-text.ts'

type TextFieldProps = {
  field: EditableText
  hasCursor?: boolean
  placeholder?: string
  /** Wraps to fill the remaining height, instead of taking one row. */
  wraps?: boolean
}

/** Fills the remaining width, and scrolls to keep the cursor in view. `bindTextField` supplies its keys. */
export function TextField({
  field,
  hasCursor = true,
  placeholder = '',
  wraps = false,
}: TextFieldProps): ReactNode {
  const theme = useTheme()
  const [ref, { width, height }] = useBoxSize()
  // A wide character can leave the last column of a row empty.
  const columns = wraps ? (width - 1) * height : width
  const { text, cursor } = field
  const label = escapeText(text.slice(0, cursor) + theme.symbols.axis.vertical + text.slice(cursor))
  return (
    <Box ref={ref} flexGrow={1} flexBasis={0} overflow="hidden" aria-label={label}>
      <Text wrap={wraps ? 'hard' : 'truncate'}>
        {renderVisibleText(field, columns, hasCursor, theme)}
        {text === '' && theme.paint('quiet', placeholder)}
      </Text>
    </Box>
  )
}

function renderVisibleText(
  { text, cursor }: EditableText,
  columns: number,
  hasCursor: boolean,
  { paint, symbols }: Theme,
): string {
  const before = listCells(text.slice(0, cursor)).reverse()
  const after = listCells(text.slice(cursor))
  let cursorCell = ''
  // Without color, the cursor needs a column of its own.
  if (hasCursor)
    cursorCell = paint === paintPlain ? symbols.axis.vertical : paint('selected', after.shift() ?? ' ')
  const room = columns - measureWidth(cursorCell)
  // Each side of the cursor gets half of the room, and whatever the other side doesn't need.
  const roomBefore = Math.max(Math.ceil(room / 2), room - measureWidth(after.join('')))
  const left = clipCells(before, roomBefore, symbols.ellipsis).reverse().join('')
  return left + cursorCell + clipCells(after, room - measureWidth(left), symbols.ellipsis).join('')
}

const listCells = (text: string): string[] =>
  Array.from(segmentGraphemes(text), ({ segment }) => escapeText(segment))

/** The first cells that fit in `columns`, and an ellipsis if there are more. */
function clipCells(cells: string[], columns: number, ellipsis: string): string[] {
  if (measureWidth(cells.join('')) <= columns) return cells
  let room = columns - measureWidth(ellipsis)
  const count = cells.findIndex((cell) => {
    room -= measureWidth(cell)
    return room < 0
  })
  return [...cells.slice(0, count), ellipsis]
}
