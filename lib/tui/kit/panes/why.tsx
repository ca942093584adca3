import { Box, Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { useMemo } from 'react'
import { layOutExplanation } from '../../../render/pictures/explanation/explanation.ts'
import { Lines } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useScroll } from '../hooks/use-scroll.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { bind, bindPair, hide, type Intent, type KeyBinding, unless } from '../keys/keymap.ts'
import { scrolling } from '../keys/shared-bindings.ts'
import type { WhyAction, WhyState } from '../store/why-state.ts'

type WhyProps = { why: WhyState; hasHeadline?: boolean }

/** Fills the remaining space with an explanation, and the code of its selected event. */
export function Why({ why: { explanation, selected, isZoomed }, hasHeadline = true }: WhyProps) {
  const theme = useTheme()
  const width = useWindowSize().columns
  const [ref, box] = useBoxSize()
  const isScreenReader = useIsScreenReaderEnabled()
  const height = isScreenReader ? Infinity : Math.max(1, box.height)
  const layout = useMemo(
    () =>
      layOutExplanation(
        explanation,
        { ...theme, width, hideCommandHints: true },
        { selected, hasHeadline, height, isZoomed },
      ),
    [explanation, theme, width, selected, hasHeadline, height, isZoomed],
  )
  const top = useScroll(layout.codeRows, layout.visibleRows, {
    focusRow: layout.openingRow,
    focusHeight: layout.visibleRows,
    resetKey: `${explanation.headline} ${selected} ${isZoomed}`,
  })
  const lines = layout.draw(top)
  if (isScreenReader) {
    // The list has no pointer.
    const position = `Event ${selected + 1} of ${explanation.events.length} is selected.`
    return <Text>{[...lines, position].join('\n')}</Text>
  }
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0} overflowY="hidden">
      <Lines lines={lines.slice(0, box.height)} />
    </Box>
  )
}

type SendToWhy = (action: WhyAction) => Intent

/** The code's last row offers `z` when the code doesn't fit, so the footer doesn't. */
export function listWhyKeys({ explanation: { events }, selected }: WhyState, send: SendToWhy): KeyBinding[] {
  return [
    unless(
      events.length === 1 && 'This failure has only one event.',
      bindPair('move', (by) => send({ kind: 'why-select', by }), 'event'),
    ),
    unless(
      !events[selected]?.calls && 'This event has no code.',
      hide(bind('zoom', send({ kind: 'why-zoom' }), 'Show the code full screen', 'zoom')),
    ),
  ]
}

/** The keys while the code has the whole screen. */
export function listZoomedKeys(send: SendToWhy): KeyBinding[] {
  const leave = send({ kind: 'why-zoom' })
  return [
    bind('back', leave, 'Return to the picture', 'close'),
    { meaning: 'zoom', intent: leave },
    ...scrolling,
  ]
}
