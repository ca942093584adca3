import { Box } from 'ink'
import { useCallback, useMemo } from 'react'
import type { RenderOptions } from '../../text/render-options.ts'
import { hardWrap } from '../../text/text.ts'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useMarkdown } from '../hooks/use-markdown.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { Lines } from './lines.tsx'
import { ScrollText } from './scroll-view.tsx'

/** A short passage, at its natural height. */
export function Markdown({ text }: { text: string }) {
  const theme = useTheme()
  const [ref, { width }] = useBoxSize()
  const render = useRenderer(text)
  const lines = useMemo(() => (width > 0 ? render({ ...theme, width }) : []), [render, theme, width])
  return (
    <Box ref={ref} flexDirection="column" flexShrink={0}>
      <Lines lines={lines} />
    </Box>
  )
}

/** A document that fills the remaining space and scrolls. */
export function ScrollMarkdown({ text }: { text: string }) {
  return <ScrollText resetKey={text} render={useRenderer(text)} />
}

function useRenderer(text: string) {
  const render = useMarkdown()
  return useCallback(
    (style: RenderOptions) => render(text, style).flatMap((line) => hardWrap(line, style.width)),
    [render, text],
  )
}
