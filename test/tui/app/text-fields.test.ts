import { describe, expect, it } from 'vitest'
import { editText, insertText } from '../../../lib/tui/kit/keys/edit-text.ts'
import { playground } from '../flood-playground.ts'
import { renderApp } from '../render.tsx'
import { inspect, startSession } from '../start-session.ts'

/** In these tests, | marks the cursor. */
const parse = (marked: string) => ({ text: marked.replace('|', ''), cursor: marked.indexOf('|') })

it.each([
  ['a👩‍💻|b', ['left', 'ctrl-b'], 'a|👩‍💻b'],
  ['a|e\u0301b', ['right', 'ctrl-f'], 'ae\u0301|b'],
  ['ab|c', ['home', 'ctrl-a'], '|abc'],
  ['a|bc', ['end', 'ctrl-e'], 'abc|'],
  ['a🇳🇱|b', ['backspace'], 'a|b'],
  ['a|👍🏽b', ['delete', 'ctrl-d'], 'a|b'],
  ['ab|cd', ['ctrl-u'], '|cd'],
  ['ab|cd', ['ctrl-k'], 'ab|'],
  ['{"a":"cafe\u0301s"|}', ['ctrl-w'], '{"a":"|}'],
  ['one |two', ['ctrl-w'], '|two'],
  ['|a', ['left', 'backspace', 'ctrl-w', 'ctrl-u'], '|a'],
  ['a|', ['right', 'delete', 'ctrl-k'], 'a|'],
])('edits %s with %j', (before, keys, after) => {
  for (const key of keys) expect(editText(parse(before), key)).toEqual(parse(after))
})

it('keeps the cursor out of a grapheme that an insertion forms', () => {
  expect(insertText(parse('|\u0301'), 'e')).toEqual(parse('e\u0301|'))
})

describe.each([
  ['the task search', ['/']],
  ['the study search', ['s', '/']],
  ['the action list', [':']],
  ['the calculator', ['f']],
  ['the request editor', ['p', 'enter', 'down', 'enter', 'end', 'ctrl-u']],
])('%s', (_, route) => {
  async function open() {
    const app = await renderApp({ playground })
    for (const key of route) {
      await app.press(key)
      if (key === 'p')
        await expect.poll(() => inspect(app.session).play?.viewer, { timeout: 30_000 }).toBeDefined()
    }
    return app
  }

  it('edits at the cursor', async () => {
    const { press } = await open()
    expect(await press(...'1234', 'left', 'left', 'delete', 'x')).toContain('12x│4')
    expect(await press('home', 'y', 'right')).toContain('y1│2x4')
    expect(await press('end', 'ctrl-b', 'ctrl-k', 'ctrl-a', 'ctrl-d', 'ctrl-e')).toContain(' 12x│')
  })

  it('scrolls a long paste to the cursor, and rejects a huge one', async () => {
    const { press, session } = await open()
    session.paste(`first ${'日本 word '.repeat(300)}last`)
    expect(await press()).toMatch(/….*last│/s)
    expect(await press('home')).toMatch(/│first.*…/s)
    session.paste('x'.repeat(1_000_000))
    expect(await press()).toMatch(/│first.*A field holds 10,000 characters/s)
  })
})

it("keeps the selected action while the search's cursor moves", async () => {
  const { press } = await renderApp()
  const findSelected = (frame: string) => /▸.*/.exec(frame)?.[0]
  const first = findSelected(await press(':', 's', 't'))
  const second = findSelected(await press('down'))
  expect(second).not.toBe(first)
  expect(findSelected(await press('left', 'home', 'end'))).toBe(second)
})

it('accepts a number on the right arrow only at its end', () => {
  const { session, press } = startSession()
  press('f', ...'10', 'left', 'left', 'left', 'right', '2', 'right')
  expect(inspect(session).fanout?.settings.nodes).toBe(25)
  press('right')
  expect(inspect(session).fanout?.settings.nodes).toBe(120)
})

it('keeps the words of a pasted line apart, and tells a screen reader where the cursor is', async () => {
  const { session, press } = await renderApp({}, undefined, true)
  await press('/')
  session.paste('flat\ntree\n')
  expect(await press('left')).toMatch(/Search: +flat tre\|e\b/)
})
