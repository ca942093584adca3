import { describe, expect, it } from 'vitest'
import type { ComparisonResult } from '../../../../lib/demos/compare/comparison.ts'
import type { TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { runSlot } from '../../../../lib/tui/screens/run/slot.ts'
import { getStudyList } from '../../../../lib/tui/screens/study/state.ts'
import { violatedReport } from '../../../render/reports.ts'
import { gradeAs } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { flushPromises, inspect, startGraded, startSession } from '../../start-session.ts'
import { comparisonResult, studyTexts } from './texts.ts'

it('previews every section, and remembers its selection', async () => {
  const { press } = await renderApp({}, { columns: 120, rows: 40 })
  await press('s', 'down')
  for (const text of [
    'no-dedup',
    'Forward to every neighbor.',
    'How should a value spread?',
    'The tables.',
    'Physical clocks drift.',
    'Question 2 of 3',
  ])
    expect(await press('tab')).toContain(text)
  expect(await press('shift-tab', 'end')).toContain('1.1 basic-broadcast')
})

it('finds the items of a task by its number', async () => {
  const { press } = await renderApp()
  expect(await press('s', '/', ...'4.5', 'shift-tab')).toContain('Physical clocks drift.')
})

it('searches titles and keywords', async () => {
  const { press, session } = await renderApp()
  await press('s', '/')
  session.paste('FLOODING both')
  expect(await press()).toMatch(/▸ · +3\. Why both.*Question 3 of 3/s)
  expect(await press()).not.toMatch(/Why (flood|gossip)/)
  expect(await press('q', 'enter')).toContain('Nothing is selected.')
  expect(await press('backspace', 'enter', 'esc', 'esc')).toMatch(/Why flood.*Question 3 of 3/s)
})

it('reaches every section within three keys of the task list', async () => {
  const keys = ['tab', 'shift-tab']
  const reached = new Set<string>()
  for (const path of ['s', 'c', 'f', 'l'].flatMap((a) => keys.flatMap((b) => keys.map((c) => [a, b, c])))) {
    const { session, press } = startSession()
    for (const key of path) {
      press(key)
      await flushPromises()
      const { screen, study } = inspect(session)
      if (screen !== 'study') reached.add(screen)
      else if (study && getStudyList(study).items.length > 0) reached.add(study.tab)
    }
    await session.close()
  }
  const tabs = ['interview', 'mistakes', 'comparisons', 'concepts', 'reading', 'prerequisites']
  expect([...reached]).toEqual(expect.arrayContaining([...tabs, 'fanout', 'lww']))
})

describe('the mistakes', () => {
  it('open on the top five, with the rest below', async () => {
    const { press } = await renderApp()
    expect(await press('s', 'tab')).toMatch(
      /Top five.*▸ 1\.1 Missing dedup.*Other.*No forwarding.*forwards duplicates.*Track seen/s,
    )
    expect(await press('down')).toMatch(/▸ 1\.1 No forwarding.*only stores values/s)
  })

  it('show the example program in the run screen, without a task to edit', async () => {
    const { press, session } = await renderApp()
    expect(await press('s', 'tab', 'enter', 'enter')).toMatch(/1\.1 Example: Missing deduplication.*\[Why]/s)
    expect(inspect(session).task).toBeUndefined()
    await press('esc')
    expect(inspect(session)).toMatchObject({ screen: 'study', run: undefined, study: { focus: 'reader' } })
  })

  it("leave the learner's own result alone", async () => {
    const { press, session } = await startGraded({ grade: gradeAs({ ...violatedReport }) })
    const { task, run } = inspect(session)
    const { lastReport } = session
    press('s')
    await flushPromises()
    press('enter')
    await flushPromises()
    expect(runSlot.find(session.state)?.example).toMatchObject({ slug: 'no-dedup' })
    press('esc', 'esc')
    expect(inspect(session)).toMatchObject({ screen: 'result', task })
    expect(inspect(session).run).toBe(run)
    expect(session.lastReport).toBe(lastReport)
  })
})

describe('a comparison', () => {
  it('expands to its measurements', async () => {
    const { press } = await renderApp()
    expect(await press('c')).not.toContain('No faults.')
    expect(await press('enter')).toMatch(/No faults.*flood +56.*tree +24/s)
    expect(await press('right')).toContain('Comparison 2 of 3')
  })

  it('is canceled when another opens, and never shows its results there', async () => {
    const finishers: ((result: ComparisonResult) => void)[] = []
    const signals: AbortSignal[] = []
    const runComparison: TuiServices['runComparison'] = (_comparison, signal) => {
      signals.push(signal)
      return new Promise((resolve) => {
        finishers.push(resolve)
      })
    }
    const { press, session } = await renderApp({ runComparison })
    await press('c', 'enter', 'right')
    finishers[0]?.(comparisonResult)
    await flushPromises()
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, false])
    expect(inspect(session).study?.measurement).toBeUndefined()
  })

  it('shows its progress', async () => {
    const { press } = await renderApp({
      runComparison(_comparison, _signal, onProgress) {
        onProgress({ finished: 3, total: 48 })
        return new Promise(() => {})
      },
    })
    expect(await press('c', 'enter')).toContain('3 of 48')
  })

  it('reports an error', async () => {
    const { press } = await renderApp({ runComparison: () => Promise.reject(new Error('no sandbox')) })
    expect(await press('c', 'enter')).toContain('no sandbox')
  })
})

it("doesn't open if the user navigated away while it loaded", async () => {
  const { press, session } = await renderApp()
  session.press('s')
  await press('enter')
  expect(inspect(session).screen).toBe('task')
})

it('shows the mistakes in the new language after the learner switches', async () => {
  let texts = studyTexts
  const { press } = await renderApp({ studyTexts: async () => texts }, { columns: 120, rows: 40 })
  expect(await press('s', 'tab')).not.toContain('TypeScript')
  await press('esc')
  texts = { ...texts, mistakes: texts.mistakes.map((mistake) => ({ ...mistake, language: 'go' })) }
  expect(await press('s', 'tab')).toContain('TypeScript')
})

it('reports a load error', async () => {
  const { press } = await renderApp({ studyTexts: () => Promise.reject(new Error('bad heading')) })
  expect(await press('s')).toContain('bad heading')
})

it('starts a new search empty', async () => {
  const { press } = await renderApp()
  await press('s')
  await press('tab', '/', 'e', 'enter')
  expect(await press('esc')).toContain('/ e')
  expect(await press('/')).toContain('type to filter')
})

const afterPassing = (...tasks: string[]): Partial<TuiServices> => ({
  readPracticeHistory: () => ({ ratings: new Map(), passedTasks: new Set(tasks) }),
})

it("lists the questions by part, but practices a passed task's first", async () => {
  const { press, session } = await renderApp(afterPassing('2.1'))
  expect(await press('s')).toMatch(/Naive broadcast.*1\. Why flood.*Gossip protocol.*▸ · +2\. .*3\. /s)
  await press('enter')
  expect(inspect(session).practice?.sitting.questions.map(({ number }) => number)).toEqual([2, 3, 1])
})

it.each([
  [['1.1'], 'study'],
  [['0.1', '1.1', '4.3'], 'study'],
  [['1.1', '1.2'], 'ending'],
])("leads with the learner's own programs only if two are comparable: %j", async (tasks, screen) => {
  const { press, session } = await renderApp({
    ...afterPassing(...tasks),
    getProgress: () => ({ status: 'passed', stars: 0, attempts: 1, hints: [] }),
  })
  await press('c', 'enter')
  expect(inspect(session).screen).toBe(screen)
})
