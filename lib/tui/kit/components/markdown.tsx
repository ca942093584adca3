import { Box } from 'ink'
import { useCallback, useMemo } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap } from '../../../render/format/text.ts'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useMarkdown } from '../hooks/use-markdown.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { ScrollText } from './scroll-view.tsx'
import { Lines } from './text.tsx'

/** A short passage, at its natural height. */
export function Markdown({ text }: { text: string }) {
  const [ref, { width }] = useBoxSize()
  const lines = useMarkdownLines(text, width)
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

export function useMarkdownLines(text: string, width: number): string[] {
  const theme = useTheme()
  const render = useRenderer(text)
  return useMemo(() => (width > 0 ? render({ ...theme, width }) : []), [render, theme, width])
}

function useRenderer(text: string) {
  const render = useMarkdown()
  return useCallback(
    (style: RenderOptions) => render(text, style).flatMap((line) => hardWrap(line, style.width)),
    [render, text],
  )
}
