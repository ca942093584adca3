import { expect, it } from 'vitest'
import { renderAnimation } from './animation.ts'

const toSpans = (...lines: string[]) =>
  lines.map((text, row) => ({ row, column: 0, text, foreground: '', background: undefined }))

it('draws unchanged text once, and shows other text only during its frames', () => {
  const svg = renderAnimation('Demo', { columns: 10, rows: 2 }, [
    { spans: toSpans('header', 'first'), durationMs: 1000 },
    { spans: toSpans('header', 'second'), durationMs: 3000 },
  ])
  expect(svg.match(/header/g)).toHaveLength(1)
  expect(svg).toContain('4000ms step-end infinite')
  expect(svg).toMatch(/a1;visibility:hidden">.*first/)
  expect(svg).toContain('a1{25%{visibility:hidden}0%{visibility:visible}}')
  expect(svg).toMatch(/a2">.*second/)
  expect(svg).toContain('a2{0%,100%{visibility:hidden}25%{visibility:visible}}')
})
