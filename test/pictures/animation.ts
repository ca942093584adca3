import type { Size } from '../tui/harness/terminal.ts'
import { renderDocument, renderSpans, type Span } from './svg.ts'

export type AnimationFrame = { spans: Span[]; durationMs: number }

/** Renders a looping SVG. It uses only CSS, so it plays in an `<img>`. Without animation, it shows the last frame. */
export function renderAnimation(title: string, size: Size, frames: AnimationFrame[]): string {
  const timeAt = (index: number) =>
    frames.slice(0, index).reduce((sum, { durationMs }) => sum + durationMs, 0)
  const totalMs = timeAt(frames.length)
  const percentAt = (index: number) => `${Number(((100 * timeAt(index)) / totalMs).toFixed(2))}%`
  const layers = groupByLifetime(frames)
  return renderDocument(title, size, [
    '<style>',
    `@media(prefers-reduced-motion:no-preference){g{animation:${Math.round(totalMs)}ms step-end infinite}}`,
    ...layers.map(({ start, end }, id) => {
      const hidden = start === 0 ? percentAt(end) : `0%,${percentAt(end)}`
      return `@keyframes a${id}{${hidden}{visibility:hidden}${percentAt(start)}{visibility:visible}}`
    }),
    '</style>',
    ...layers.map(({ end, spans }, id) => {
      const visibility = end < frames.length ? ';visibility:hidden' : ''
      return `<g style="animation-name:a${id}${visibility}">${renderSpans(spans).join('')}</g>`
    }),
  ])
}

/** The spans that appear in frame `start` and disappear in frame `end`. */
type Layer = { start: number; end: number; spans: Span[] }

/** Stores each span once for as long as it stays on screen, which keeps the file small. */
function groupByLifetime(frames: AnimationFrame[]): Layer[] {
  const spansByKey = frames.map(({ spans }) => new Map(spans.map((span) => [JSON.stringify(span), span])))
  return spansByKey.flatMap((spans, start) => {
    const layers = new Map<number, Layer>()
    for (const [key, span] of spans) {
      if (spansByKey[start - 1]?.has(key)) continue
      let end = start + 1
      while (spansByKey[end]?.has(key)) end++
      const layer = layers.get(end) ?? { start, end, spans: [] }
      layer.spans.push(span)
      layers.set(end, layer)
    }
    return [...layers.values()]
  })
}
