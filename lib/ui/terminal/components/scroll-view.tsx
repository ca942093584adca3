import { Box, type DOMElement, Text } from 'ink'
import { type ReactNode, type RefObject, useLayoutEffect, useMemo, useState } from 'react'
import { sum } from '../../../common/collections.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { pluralize } from '../../format/text.ts'
import { type BoxSize, useBoxSize } from '../hooks/use-box-size.ts'
import { type ScrollOptions, useScroll } from '../hooks/use-scroll.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { Lines } from './text.tsx'

type ScrollSelection = {
  /** The selected box, which must be a direct child of the view. */
  ref: RefObject<DOMElement | null>
  /** Whether the view scrolls to the box. */
  isFollowed: boolean
  /** One line that stands in for the box while it's out of view. */
  summary: string | undefined
}

type ScrollViewProps = ScrollOptions & { selection?: ScrollSelection; children: ReactNode }

/** Fills the remaining space, and scrolls its children if they're taller. Change its `key` to return to the top. */
export function ScrollView({ children, selection, ...options }: ScrollViewProps) {
  const [ref, { height }] = useBoxSize()
  const [contentRef, content] = useBoxSize()
  const visibleRows = countVisibleRows(content.height, height)
  const selected = useRowRange(selection?.ref)
  const focus = selection?.isFollowed && { focusRow: selected.top, focusHeight: selected.height }
  const first = useScroll(content.height, visibleRows, { ...options, ...focus })
  const isSelectionHidden =
    selected.top !== undefined && (selected.top < first || selected.top >= first + visibleRows)
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0}>
      <Box flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden">
        <Box ref={contentRef} flexDirection="column" flexShrink={0} minHeight="100%" marginTop={-first}>
          {children}
        </Box>
      </Box>
      {/* A screen reader gets all of the content. */}
      <Box aria-hidden flexDirection="column" flexShrink={0}>
        <OverflowMarker
          above={first}
          below={content.height - first - visibleRows}
          label={isSelectionHidden ? selection?.summary : undefined}
        />
      </Box>
    </Box>
  )
}

/** The rows that a box takes within its parent, as of the last layout. */
function useRowRange(ref: RefObject<DOMElement | null> | undefined) {
  const [top, setTop] = useState<number>()
  const [height, setHeight] = useState<number>()
  useLayoutEffect(() => {
    setTop(ref?.current?.yogaNode?.getComputedTop())
    setHeight(ref?.current?.yogaNode?.getComputedHeight())
  })
  return { top, height }
}

/** An array of rows, or an object that renders rows on demand. */
type RowSource = { length: number; slice(start: number, end: number): string[] }

type ScrollKeys = { up: string; down: string }

type ScrollTextProps = ScrollOptions & {
  render: (style: RenderOptions) => RowSource
  /** If correct, this saves drawing a second frame after the view is measured. */
  estimatedSize?: BoxSize
  /** The keys that reveal hidden rows, if the arrow keys don't. */
  scrollKeys?: ScrollKeys | undefined
  /** Saves a row by drawing the overflow marker over the bottom border of the surrounding pane. */
  hasMarkerInBorder?: boolean
  /** For numbered text, how many lines start on each row. The marker then counts lines instead of rows. */
  lineCounts?: number[]
}

/** A `ScrollView` for long text and lists, which lays out only the visible rows. Memoize `render` if it's slow. */
export function ScrollText({
  render,
  estimatedSize,
  scrollKeys,
  hasMarkerInBorder = false,
  lineCounts,
  ...options
}: ScrollTextProps) {
  const theme = useTheme()
  const [ref, { width, height }] = useBoxSize(estimatedSize)
  const lines = useMemo(() => (width > 0 ? render({ ...theme, width }) : []), [render, theme, width])
  const visibleRows = hasMarkerInBorder ? Math.max(0, height - 1) : countVisibleRows(lines.length, height)
  const first = useScroll(lines.length, visibleRows, options)
  const hiddenLines = lineCounts && {
    above: sum(lineCounts.slice(0, first)),
    below: sum(lineCounts.slice(first + visibleRows)),
  }
  return (
    <Box
      ref={ref}
      flexDirection="column"
      flexGrow={1}
      flexBasis={0}
      overflowY="hidden"
      marginBottom={hasMarkerInBorder ? -1 : 0}
    >
      <Lines lines={lines.slice(first, first + visibleRows)} />
      <OverflowMarker
        above={first}
        below={lines.length - first - visibleRows}
        keys={scrollKeys}
        hiddenLines={hiddenLines}
      />
    </Box>
  )
}

function OverflowMarker({
  above,
  below,
  keys,
  label,
  hiddenLines,
}: {
  above: number
  below: number
  keys?: ScrollKeys | undefined
  label?: string | undefined
  hiddenLines?: { above: number; below: number } | undefined
}) {
  const { paint, symbols } = useTheme()
  const parts = [
    above > 0 &&
      (keys
        ? `${above} above (${keys.up})`
        : `${symbols.arrows.up} ${describeHidden(above, hiddenLines?.above)}`),
    below > 0 &&
      (keys
        ? `${below} more (${keys.down})`
        : `${symbols.arrows.down} ${describeHidden(below, hiddenLines?.below)}`),
  ].filter(Boolean)
  if (parts.length === 0) return null
  const marker = parts.join('  ')
  return (
    <Box justifyContent="flex-end" flexShrink={0}>
      {label && (
        <Box flexGrow={1} flexBasis={0} marginRight={2}>
          <Text wrap="truncate">{label}</Text>
        </Box>
      )}
      <Text wrap="truncate">{paint('accent', hiddenLines ? ` ${marker} ` : marker)}</Text>
    </Box>
  )
}

function describeHidden(rows: number, lines: number | undefined): string {
  if (lines === undefined) return `${rows} more`
  return lines === 0 ? 'more' : pluralize(lines, 'line')
}

/** The overflow marker takes one row. */
const countVisibleRows = (rowCount: number, height: number) =>
  rowCount > height ? Math.max(1, height - 1) : height
