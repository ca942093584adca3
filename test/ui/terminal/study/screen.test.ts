import { beforeAll, expect, it } from 'vitest'
import { preloadMarkdown } from '../../../../lib/ui/terminal/hooks/use-markdown.ts'
import { fakeServices } from '../fakes.ts'
import { renderApp } from '../render.tsx'

beforeAll(preloadMarkdown)

it('hides each answer until it is requested', async () => {
  const { press } = await renderApp(fakeServices())
  expect(await press('s')).not.toContain('Answer.')
  expect(await press('enter')).toContain('Answer.')
  expect(await press('right')).toMatch(/Question 2 of 3.*Answer aloud/s)
  expect(await press('enter', 'esc', 'esc')).toContain('Gossip Workbench')
})

it('previews every section, and remembers its selection', async () => {
  const { press } = await renderApp(fakeServices(), { columns: 120, rows: 40 })
  await press('s', 'down')
  for (const text of [
    'no-dedup',
    'Forward to every neighbor.',
    'The tables.',
    'Physical clocks drift.',
    'Question 2 of 3',
  ])
    expect(await press('tab')).toContain(text)
  expect(await press('shift-tab', 'end')).toContain('1.1 basic-broadcast')
})

it('filters by the selected task', async () => {
  const { press } = await renderApp(fakeServices())
  expect(await press('s', ':all tasks')).toMatch(/task 1\.1 only.*Question 1 of 1/s)
  expect(await press('tab', 'tab', 'tab', ':random', 'down')).toContain('No matches.')
  expect(await press(':all tasks')).toContain('Epidemics')
})

it('searches titles and keywords', async () => {
  const { press, session } = await renderApp(fakeServices())
  await press('s', '/')
  session.paste('FLOODING both')
  expect(await press()).toMatch(/▸ \S+ Why both.*Question 1 of 1/s)
  expect(await press('q', 'enter')).toContain('Nothing is selected.')
  expect(await press('backspace', 'enter', 'esc', 'esc')).toContain('Question 3 of 3')
})

it('can pick any item at random', async () => {
  const { press } = await renderApp(fakeServices())
  await press('s')
  const frames = new Set<string>()
  for (let draw = 0; draw < 12; draw++) frames.add(await press(':random'))
  expect(frames.size).toBe(3)
})

it("doesn't open if the user navigated away while it loaded", async () => {
  const { press, session } = await renderApp(fakeServices())
  session.press('s')
  await press('enter')
  expect(session.state.screen).toBe('task')
})

it('reports a load error', async () => {
  const { press } = await renderApp(
    fakeServices({ studyTexts: () => Promise.reject(new Error('bad heading')) }),
  )
  expect(await press('s')).toContain('bad heading')
})
