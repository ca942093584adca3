import { useEffect, useState } from 'react'
import type { MarkdownRenderer } from '../../../render/format/markdown.ts'

/** The import blocks the main thread, so Ink needs time to draw the measured frame first. */
const loadDelayMs = 100

let loaded: MarkdownRenderer | undefined

export async function preloadMarkdown(): Promise<void> {
  const { renderMarkdown } = await import('../../../render/format/markdown.ts')
  loaded = renderMarkdown
}

/** The Markdown packages are slow to import, so they load after the first frame. A placeholder shows until then. */
export function useMarkdown(): MarkdownRenderer {
  const [render, setRender] = useState(() => loaded)
  useEffect(() => {
    if (render) return
    const timer = setTimeout(() => preloadMarkdown().then(() => setRender(() => loaded)), loadDelayMs)
    return () => clearTimeout(timer)
  }, [render])
  return render ?? renderPlaceholder
}

const renderPlaceholder: MarkdownRenderer = (_markdown, { symbols }) => [`Loading${symbols.ellipsis}`]
