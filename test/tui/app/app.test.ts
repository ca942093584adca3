import * as fc from 'fast-check'
import stringWidth from 'string-width'
import { expect, it } from 'vitest'
import { sizes } from '../harness/sizes.ts'
import { renderApp } from '../render.tsx'

const anyKey = fc.constantFrom('enter', 'esc', 'tab', 'down', 'right', 'end', ...'ghs/?:')

const keySequences = await fc.sample(fc.array(anyKey, { minLength: 25, maxLength: 25 }), {
  numRuns: sizes.length,
})

it.each(sizes)('stays within $columns × $rows after random keys', async (size) => {
  const { press } = await renderApp({}, size)
  for (const key of ['enter', 'h', ...(keySequences[sizes.indexOf(size)] as string[])]) {
    const lines = (await press(key)).split('\n')
    expect(lines).toHaveLength(size.rows - 1)
    expect(lines.filter((line) => stringWidth(line) > size.columns)).toEqual([])
  }
})

it.each([[[]], [['enter']], [['enter', 'g']]])('fits the help on one screen after %j', async (keys) => {
  const { press } = await renderApp()
  const help = await press(...keys, '?')
  expect(help).toMatch(/Star, no star.*q +Quit/s)
  expect(help).not.toMatch(/\d+ more/)
})

it.each(['esc', 'q'])('closes the help on %s', async (key) => {
  const { press } = await renderApp()
  const before = await press()
  expect(await press('?', key)).toBe(before)
})

it('filters the action list, and explains an unavailable action', async () => {
  const { press } = await renderApp()
  expect(await press('enter', ':')).toMatch(/g +Grade your program/s)
  const filtered = await press(...'last res')
  expect(filtered).toMatch(/Show the last result.*No result yet/s)
  expect(filtered).not.toContain('Grade your program')
  expect(await press('enter')).toContain('No result yet.')
})

it.each(['?', ':'])('lists a key after %s only if it works', async (key) => {
  const withEditor = await renderApp()
  expect(await withEditor.press(key, 'end')).toContain('Edit your program')
  const withoutEditor = await renderApp({ editorError: 'Set $EDITOR.' })
  expect(await withoutEditor.press(key, 'end')).not.toContain('Edit your program')
})

it('wraps a long notice, and keeps the help key in a narrow footer', async () => {
  const { press } = await renderApp({}, { columns: 40, rows: 12 })
  expect(await press('enter', ':result')).toMatch(/No result yet.*program\..*\? help/s)
})
