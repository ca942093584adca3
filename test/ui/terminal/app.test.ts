import fc from 'fast-check'
import stringWidth from 'string-width'
import { beforeAll, expect, it } from 'vitest'
import { preloadMarkdown } from '../../../lib/ui/terminal/hooks/use-markdown.ts'
import { fakeServices } from './fakes.ts'
import { sizes } from './harness/sizes.ts'
import { renderApp } from './render.tsx'

beforeAll(preloadMarkdown)

const anyKey = fc.constantFrom('enter', 'esc', 'tab', 'down', 'right', 'end', ...'ghos/?')

it.each(sizes)('stays within $columns × $rows after random keys', async (size) => {
  const { press } = await renderApp(fakeServices(), size)
  for (const key of ['enter', 'h', ...fc.sample(anyKey, { seed: size.rows, numRuns: 25 })]) {
    const lines = (await press(key)).split('\n')
    expect(lines).toHaveLength(size.rows - 1)
    expect(lines.filter((line) => stringWidth(line) > size.columns)).toEqual([])
  }
})

it('explains disabled keys in the help', async () => {
  const { press } = await renderApp(fakeServices())
  expect(await press('enter', '?', 'end')).toContain('Show the last result. No result yet.')
})

it('scrolls the help, and names the keys for that', async () => {
  const { press } = await renderApp(fakeServices())
  expect(await press('?')).toMatch(/Actions.*↓ \d+ more.*↑ ↓ scroll/s)
  expect(await press('end')).toMatch(/Symbols.*↑ \d+ more/s)
})

it('wraps a long notice, and keeps the help key in a narrow footer', async () => {
  const { press } = await renderApp(fakeServices(), { columns: 40, rows: 12 })
  expect(await press('enter', 'enter')).toMatch(/No result yet.*program\..*\? help/s)
})
