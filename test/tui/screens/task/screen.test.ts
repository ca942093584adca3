import { describe, expect, it, vi } from 'vitest'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import type { PredictionRun } from '../../../../lib/course/track/prediction.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { readTaskSections } from '../../../../lib/course/track/task-sections.ts'
import type { ProblemRun } from '../../../../lib/grading/lesson/run-problem.ts'
import { screenReaderSymbols } from '../../../../lib/render/format/symbols.ts'
import { markStarHeadings } from '../../../../lib/render/print/task-overview.ts'
import type { TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { passedReport, violatedReport } from '../../../render/reports.ts'
import { manualClock, problemRun } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { flushPromises, inspect, startSession } from '../../start-session.ts'
import { text } from '../../track.ts'
import { studyTexts } from '../study/texts.ts'

it("keeps a diagram of 74 columns whole in an 80-column window, and no task's is wider", async () => {
  const diagram = `n1 ${'─'.repeat(68)} n2`
  const { press } = await renderApp({ readTask: () => ({ ...text, idea: `~~~\n${diagram}\n~~~` }) })
  expect(await press('enter', 'shift-tab')).toContain(diagram)
  const lines = allTasks(loadTrack(findPackageRoot()))
    .map((task) => readTaskSections(task))
    .flatMap(({ problem, idea, goal }) => [problem, idea, goal].join('\n').match(/^```.*?^```/gms) ?? [])
    .flatMap((block) => block.split('\n'))
  expect(lines.filter((line) => line.length > 74)).toEqual([])
})

describe('the Idea page', () => {
  const answer = 'Sixteen.'

  async function openIdea(run: PredictionRun, services: Partial<TuiServices> = {}) {
    const { press } = await renderApp({
      readTask: () => ({ ...text, prediction: { run, answer } }),
      ...services,
    })
    const frame = await press('enter', 'shift-tab')
    expect(frame).toMatch(/To find out, press `enter`\..*enter find out +tab goal/s)
    expect(frame).not.toContain(answer)
    return press
  }

  async function findOut(run: PredictionRun, services: Partial<TuiServices> = {}) {
    const press = await openIdea(run, services)
    await press('space')
    const frame = await press()
    expect(await press('esc')).toContain('[Idea]')
    return frame
  }

  it("plays our solution's table", async () => {
    const runTable = vi.fn<TuiServices['runTable']>(() => new Promise(() => {}))
    await findOut({ kind: 'table', task: '1.1' }, { runTable })
    expect(runTable.mock.calls[0]?.[0]).toMatchObject({ task: { number: '1.1' }, isReference: true })
  })

  it('plays plain gossip', async () => {
    expect(await findOut({ kind: 'gossip', nodes: 40, fanout: 4, loss: 0 })).toMatch(/40 nodes.*fanout 4/)
  })

  it('says that gossip is being simulated, and ignores Enter meanwhile', async () => {
    const runGossip = vi.fn<TuiServices['runGossip']>(() => new Promise(() => {}))
    const press = await openIdea({ kind: 'gossip', nodes: 40, fanout: 4, loss: 0 }, { runGossip })
    expect(await press('enter', 'enter', 'enter')).toContain('Running the simulation')
    expect(runGossip).toHaveBeenCalledOnce()
  })

  it("doesn't split the question between two pages", async () => {
    const idea = `${'A paragraph.\n\n'.repeat(8)}Predict: ${'how many, '.repeat(20)}and why?`
    const { press } = await renderApp({ readTask: () => ({ ...text, idea }) })
    expect(await press('enter', 'shift-tab')).not.toContain('Predict')
    expect(await press('enter')).toMatch(/Predict.*why\?/s)
  })

  it('plays the problem', async () => {
    expect(await findOut({ kind: 'problem', task: '1.1' })).toContain('1.1 The problem')
  })

  it('runs a comparison', async () => {
    const runComparison = vi.fn<TuiServices['runComparison']>(() => new Promise(() => {}))
    const comparisons = studyTexts.comparisons.map((item, index) => ({ ...item, slug: `c${index}` }))
    const services = { runComparison, studyTexts: async () => ({ ...studyTexts, comparisons }) }
    await findOut({ kind: 'comparison', slug: 'c1' }, services)
    expect(runComparison.mock.calls.map(([{ slug }]) => slug)).toEqual(['c1'])
  })

  it('shows the answer after the last round of gossip, but not for another seed', async () => {
    const press = await openIdea({ kind: 'gossip', nodes: 40, fanout: 4, loss: 0 }, { clock: manualClock() })
    expect(await press('space')).not.toContain(answer)
    expect(await press('end')).toContain(answer)
    const reseeded = await press(':seed', 'end')
    expect(reseeded).toMatch(/seed 2.*This run took/s)
    expect(reseeded).not.toContain(answer)
  })

  it('shows the answer once the problem has played', async () => {
    const clock = manualClock()
    const press = await openIdea({ kind: 'problem', task: '1.1' }, { clock })
    expect(await press('space')).not.toContain(answer)
    clock.advance(60_000)
    expect(await press()).toContain(answer)
  })

  it("shows the answer below a comparison's results", async () => {
    const press = await openIdea({ kind: 'comparison', slug: 'spreading' })
    await press('space')
    expect(await press('end')).toContain(answer)
  })
})

describe('the Goal page', () => {
  it('is where an edited task opens, even before its first grading', async () => {
    const { press } = await renderApp({ isStarted: () => true })
    expect(await press('down', 'enter')).toMatch(/1\.2.*\[Goal]/s)
  })

  it("shows each check's last result", async () => {
    const checks = violatedReport.checks.map(({ name, required }) => ({ name, isStar: !required, rule: '' }))
    const { press } = await renderApp({
      readTask: () => ({ ...text, checks }),
      lastResult: () => ({ report: violatedReport }),
    })
    const frame = await press('enter')
    const glyphs = { passed: '✓', failed: '✗', skipped: '–' }
    for (const { name, status } of violatedReport.checks.filter(({ required }) => required))
      expect(frame).toContain(`${glyphs[status]} ${name}`)
  })
})

describe('the Details page', () => {
  const star = passedReport.checks.find(({ required }) => !required)?.name
  const details = `### ★ ${star}\n\nOne rule.\n\n### ★ Another star\n\nAnother rule.`
  const readTask = () => ({ ...text, details })

  it('marks no star as earned before a pass', async () => {
    const { press } = await renderApp({ readTask })
    const frame = await press('enter', 'tab')
    expect(frame).toContain(`☆ ${star}`)
    expect(frame).not.toContain('★')
  })

  it('marks only the stars that the last result earned', async () => {
    const { press } = await renderApp({ readTask, lastResult: () => ({ report: passedReport }) })
    const frame = await press('enter', 'tab')
    expect(frame).toContain(`★ ${star}`)
    expect(frame).toContain('☆ Another star')
  })

  it('describes stars in words for a screen reader', () => {
    expect(markStarHeadings(details, screenReaderSymbols, ['Another star'])).toMatch(
      /, earns a star\n.*Another star, star earned\n/s,
    )
  })
})

it('opens a new task on Problem and an attempted one on Goal, and cycles the pages with tab', async () => {
  const { press } = await renderApp()
  expect(await press('enter')).toMatch(/\[Goal].*n1 ── n2.*Edit .*basic-broadcast\.ts/s)
  expect(await press('tab', 'end')).toContain('Paragraph 20')
  expect(await press('tab')).toContain('[Problem]')
  expect(await press('esc', 'down', 'enter')).toMatch(
    /1\.2.*\[Problem].*You'll build.*stays on one node.*Demonstration.*The flood never stops.*4\. .*Edit .*enter idea/s,
  )
  expect(await press()).not.toContain('✗')
  expect(await press('tab')).toContain('[Idea]')
})

it('wraps prose at 80 columns in a wide window', async () => {
  const { press } = await renderApp({}, { columns: 160, rows: 40 })
  expect(await press('enter')).toMatch(/on every node and must +│\n│ deliver it/)
})

describe("the problem's run", () => {
  it("doesn't block keys, and is dropped if another task is open when it ends", async () => {
    const pending: ((run: ProblemRun) => void)[] = []
    const { press } = await renderApp({ runProblem: () => new Promise((resolve) => pending.push(resolve)) })
    expect(await press('enter', 'esc', 'down', 'enter', 'space')).toContain('Running it')
    pending[0]?.(problemRun())
    expect(await press()).toContain('Running it')
    pending[1]?.({ ...problemRun(), program: { kind: 'own', task: '1.1' } })
    expect(await press()).toContain('your program for 1.1')
  })

  it("draws a step's table with the theme's glyphs", async () => {
    const run = problemRun()
    const comparison = { node: 'n1', subject: 'x', rows: [{ role: 'has', value: 'stale' }] }
    const steps = [{ kind: 'note', at: 0, text: 'n1 kept the wrong version.', comparison }]
    const runProblem = async () => ({ ...run, failure: { ...run.failure, steps } }) as ProblemRun
    const { press } = await renderApp({ runProblem }, { columns: 100, rows: 50 }, true)
    const screen = await press('down', 'enter')
    expect(screen).toContain('stale')
    expect(screen).not.toContain('✗')
  })

  it('leaves the task usable if it fails', async () => {
    const { press } = await renderApp({ runProblem: () => Promise.reject(new Error('No runner')) })
    expect(await press('down', 'enter')).toMatch(/stays on one node.*isn't available.*No runner/s)
    expect(await press('tab', 'tab')).toContain('n1 ── n2')
  })

  it('plays without access to the code, and returns to the last grading', async () => {
    const { press, session } = await renderApp({ lastResult: () => ({ report: violatedReport }) })
    await press('enter')
    const grading = inspect(session).run
    expect(await press('space')).toMatch(/our solution to 0\.1\s+Why {2}Table \[Network].*╭.*space pause/s)
    expect(await press(...'epx')).toContain('[Network]')
    expect(await press('tab')).toMatch(/\[Why].*The flood never stops/s)
    expect(await press()).not.toContain('Not yet')
    expect(await press('esc')).toContain('[Goal]')
    expect(inspect(session).run).toBe(grading)
  })

  it('stays open when another terminal grades, whose result shows afterwards', async () => {
    let result: ReturnType<TuiServices['lastResult']>
    let onRecord = () => {}
    const { session, press, services } = startSession({
      lastResult: () => result,
      watchRecord(onChange) {
        onRecord = onChange
        return () => {}
      },
    })
    press('enter')
    await flushPromises()
    press('space')
    result = { report: passedReport }
    services.progress.attempts++
    onRecord()
    expect(inspect(session).run?.outcome.kind).toBe('problem')
    press('esc')
    expect(inspect(session).run?.outcome).toEqual({ kind: 'graded', report: passedReport })
  })
})
