import { expect, it } from 'vitest'
import { fakeServices } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'

it('starts a new user on the warm-up, without labeling untouched tasks', async () => {
  const { text } = await renderApp({
    getProgress: () => ({ status: 'new', stars: 0, attempts: 0, hints: [] }),
  })
  expect(text()).toMatch(/▸ +0\.1/)
  expect(text()).toContain('0 of 19 passed')
  expect(text()).not.toMatch(/\d\.\d .*(new|started)/)
  expect(text()).toContain('Not started')
})

it('resumes at the first unfinished task, and previews it', async () => {
  const { progress, getProgress } = fakeServices()
  progress.status = 'passed'
  const { text } = await renderApp({ getProgress }, { columns: 120, rows: 40 })
  expect(text()).toMatch(/▸ +1\.2/)
  expect(text()).toContain('intermediate · builds on 1.1')
  expect(text()).toMatch(/You'll build a flood.*Problem: A value that stays.*Every value reaches every node/s)
})

it('keeps the selection in view and marks the overflow', async () => {
  const { press } = await renderApp({}, { columns: 40, rows: 12 })
  expect(await press()).toMatch(/↓ \d+ more/)
  expect(await press('end', 'down')).toMatch(/▸ +4\.5.*↑ \d+ more/s)
})

it('filters by every word of the query', async () => {
  const { press } = await renderApp()
  expect(await press('/', ...'TREE adv')).toMatch(/2 tasks found.*▸ +3\.2.*3\.3/s)
  expect(await press('q', 'enter')).toMatch(/Gossip Workbench.*No task is selected\./s)
  expect(await press('backspace', 'esc')).toMatch(/3\.1.*▸ +3\.2/s)
})

it('says that a passed task has since failed, even if its title is cut short', async () => {
  const progress = { status: 'passed', setback: 'failed', stars: 1, attempts: 2 } as const
  const { text } = await renderApp(
    { getProgress: () => ({ ...progress, hints: [] }) },
    { columns: 50, rows: 24 },
  )
  expect(text()).toMatch(/✗ 1\.1 .*… ★ · passed, then failed/)
})

it("separates the selected task's status from its title, because that row has one color", async () => {
  const progress = { status: 'started', setback: 'failed', stars: 0, attempts: 1 } as const
  const { press } = await renderApp({ getProgress: () => ({ ...progress, hints: [] }) })
  expect(await press('home', 'down')).toContain('▸✗ 1.1 Implement Basic Broadcast to All Nodes · failed')
})

it('starts a new search empty', async () => {
  const { press } = await renderApp()
  expect(await press('/', ...'2p-set', 'enter', 'esc')).toContain('1 task found')
  expect(await press('/', ...'TREE adv')).toContain('2 tasks found')
})

it.each(['new', 'passed'] as const)(
  'offers the table, the demos, the study material and quitting at 80 columns if every task is %s',
  async (status) => {
    const { press } = await renderApp({ getProgress: () => ({ status, stars: 0, attempts: 0, hints: [] }) })
    for (const key of ['home', 'page-down', 'end'])
      expect(await press(key)).toMatch(
        /w propagation table +f fanout calculator +l lost write.*s interview questions +m common mistakes +c comparisons.*q quit/s,
      )
  },
)

it('shows nine tasks at 80×24, and never ends on a heading', async () => {
  const { press } = await renderApp()
  const listRows = (frame: string) => frame.split('╰')[0]?.match(/^│ +[^ │].*/gm) ?? []
  expect(listRows(await press('home')).filter((row) => /\d\.\d/.test(row))).toHaveLength(9)
  for (let count = 0; count < 12; count++) expect(listRows(await press('down')).at(-1)).toMatch(/\d\.\d/)
})
