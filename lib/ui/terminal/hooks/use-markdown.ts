import { useEffect, useState } from 'react'
import type { MarkdownRenderer } from '../../text/markdown.ts'

let loaded: MarkdownRenderer | undefined

export async function preloadMarkdown(): Promise<void> {
  const { loadMarkdownRenderer } = await import('../../text/markdown.ts')
  loaded ??= await loadMarkdownRenderer()
}

/** The Markdown packages are slow to import, so they load after the first frame. A placeholder shows until then. */
export function useMarkdown(): MarkdownRenderer {
  const [render, setRender] = useState(() => loaded)
  useEffect(() => {
    if (render) return
    const timer = setTimeout(() => preloadMarkdown().then(() => setRender(() => loaded)), 20)
    return () => clearTimeout(timer)
  }, [render])
  return render ?? renderPlaceholder
}

const renderPlaceholder: MarkdownRenderer = (_markdown, { symbols }) => [`Loading${symbols.ellipsis}`]
