import { Box, Text } from 'ink'
import { type ReactNode, useMemo } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { type ScrollOptions, useScroll } from '../hooks/use-scroll.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { Lines } from './text.tsx'

type ScrollViewProps = ScrollOptions & {
  children: ReactNode
  /** The last rows of the content, which stay hidden until all of them are in view. */
  unbrokenRows?: number
}

/** Fills the remaining space, and scrolls its children if they're taller. Change its `key` to return to the top. */
export function ScrollView({ children, unbrokenRows = 0, ...options }: ScrollViewProps) {
  const [ref, { height }] = useBoxSize()
  const [contentRef, content] = useBoxSize()
  const visibleRows = countVisibleRows(content.height, height)
  const first = useScroll(content.height, visibleRows, options)
  const below = content.height - first - visibleRows
  const wouldBreak = below > 0 && below < unbrokenRows && unbrokenRows <= visibleRows
  const heldRows = wouldBreak ? unbrokenRows - below : 0
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0}>
      <Box flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden" marginBottom={heldRows}>
        <Box ref={contentRef} flexDirection="column" flexShrink={0} minHeight="100%" marginTop={-first}>
          {children}
        </Box>
      </Box>
      {/* A screen reader gets all of the content. */}
      <Box aria-hidden flexDirection="column" flexShrink={0}>
        <OverflowMarker above={first} below={below + heldRows} />
      </Box>
    </Box>
  )
}

/** An array of rows, or an object that renders rows on demand. */
type RowSource = { length: number; slice(start: number, end: number): string[] }

type ScrollTextProps = ScrollOptions & {
  render: (style: RenderOptions) => RowSource
  /** Set if the arrow keys do something else, so that only PgUp and PgDn reveal hidden rows. */
  hasPageKeys?: boolean
  /** Saves a row by drawing the overflow marker over the bottom border of the surrounding pane. */
  hasMarkerInBorder?: boolean
}

/** A `ScrollView` for long text and lists, which lays out only the visible rows. Memoize `render` if it's slow. */
export function ScrollText({ render, hasPageKeys, hasMarkerInBorder = false, ...options }: ScrollTextProps) {
  const theme = useTheme()
  const [ref, { width, height }] = useBoxSize()
  const lines = useMemo(() => (width > 0 ? render({ ...theme, width }) : []), [render, theme, width])
  const visibleRows = hasMarkerInBorder ? Math.max(0, height - 1) : countVisibleRows(lines.length, height)
  const first = useScroll(lines.length, visibleRows, options)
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
      <OverflowMarker above={first} below={lines.length - first - visibleRows} hasPageKeys={hasPageKeys} />
    </Box>
  )
}

type OverflowProps = { above: number; below: number; hasPageKeys?: boolean | undefined }

function OverflowMarker({ above, below, hasPageKeys }: OverflowProps) {
  const { paint, symbols } = useTheme()
  const parts = [
    above > 0 && (hasPageKeys ? `${above} above (PgUp)` : `${symbols.arrows.up} ${above} more`),
    below > 0 && (hasPageKeys ? `${below} more (PgDn)` : `${symbols.arrows.down} ${below} more`),
  ].filter(Boolean)
  if (parts.length === 0) return null
  return (
    <Box justifyContent="flex-end" flexShrink={0}>
      <Text wrap="truncate">{paint('accent', parts.join('  '))}</Text>
    </Box>
  )
}

/** The overflow marker takes one row. */
const countVisibleRows = (rowCount: number, height: number) =>
  rowCount > height ? Math.max(1, height - 1) : height
