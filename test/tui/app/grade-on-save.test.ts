import { describe, expect, it } from 'vitest'
import { UserError } from '../../../lib/common/user-error.ts'
import type { Report } from '../../../lib/report/report.ts'
import type { TuiServices } from '../../../lib/tui/kit/store/services.ts'
import { typingPauseMs } from '../../../lib/tui/kit/store/watch-saves.ts'
import { getReport } from '../../../lib/tui/screens/run/state.ts'
import { getPreviewedResult, getSelectedEntry } from '../../../lib/tui/screens/track/state.ts'
import { brokenReport, passedReport, violatedReport } from '../../render/reports.ts'
import { gradeEvents, manualClock } from '../fakes.ts'
import { renderApp } from '../render.tsx'
import { deferGrading, flushPromises, inspect, startSession } from '../start-session.ts'

const halfTyped: Report = { ...brokenReport, verdict: 'build-error' }

/** Services whose saves, gradings and pauses the test controls. */
function createEditor() {
  const clock = manualClock()
  const { gradings, grade } = deferGrading()
  const watchers = new Map<() => void, string>()
  const services: Partial<TuiServices> = {
    clock,
    grade,
    getFile: ({ number }) => number,
    watch(file, onChange) {
      watchers.set(onChange, file)
      return () => watchers.delete(onChange)
    },
  }
  return {
    services,
    gradings,
    listActive: () => gradings.filter(({ signal }) => !signal.aborted).map(({ task }) => task),
    pause: () => clock.advance(typingPauseMs),
    save(task = '1.1') {
      for (const [onChange, file] of [...watchers]) if (file === task) onChange()
    },
    async finish(report: Report) {
      for (const event of gradeEvents(report)) gradings.at(-1)?.emit(event)
      gradings.at(-1)?.finish(report)
      await flushPromises()
    },
  }
}

function start(changes: Partial<TuiServices> = {}) {
  const editor = createEditor()
  const { session, press } = startSession({ ...editor.services, ...changes })
  function look() {
    const { screen, task } = inspect({ state: session.state })
    return { screen, ...task, notice: session.state.notice, report: getReport(task?.run) }
  }
  function preview() {
    const { track } = inspect(session)
    const task = track && getSelectedEntry(track)?.task
    return task && { task: task.number, ...getPreviewedResult(track, task) }
  }
  return { ...editor, press, look, preview }
}

async function startOnFailure() {
  const ui = start()
  ui.press('enter', 'g')
  await ui.finish(violatedReport)
  return ui
}

describe('a save', () => {
  it('clears the notice that there is no result', () => {
    const ui = start()
    ui.press('enter', ':result')
    expect(ui.look().notice).not.toBe('')
    ui.save()
    expect(ui.look().notice).toBe('')
  })

  it.each([false, true])('is compared with the last failure only if that was shown: %s', async (wasShown) => {
    const { press, save, pause, finish, look } = start({ isStarted: () => true })
    press('enter')
    await finish(violatedReport)
    expect(look()).toMatchObject({ screen: 'task', report: violatedReport })
    if (wasShown) press(':result')
    save()
    save()
    pause()
    await finish(passedReport)
    expect(look().report).toBe(passedReport)
    expect(look().run?.previous !== undefined).toBe(wasShown)
  })

  it('opens its result from its task', async () => {
    const { press, save, finish, look, gradings } = start()
    press('enter')
    save()
    await finish(violatedReport)
    expect(gradings).toHaveLength(1)
    expect(look()).toMatchObject({ screen: 'result', report: violatedReport, isOutdated: false })
  })

  it('keeps the last result, marked, until its own is ready', async () => {
    const { save, finish, look } = await startOnFailure()
    save()
    expect(look()).toMatchObject({ report: violatedReport, isOutdated: true })
    await finish(passedReport)
    expect(look()).toMatchObject({ report: passedReport, isOutdated: false })
  })

  it('shows the first failure of a slow grading', () => {
    const { press, save, pause, gradings, look } = start()
    press('enter')
    save()
    for (const event of gradeEvents(violatedReport).slice(0, -1)) gradings[0]?.emit(event)
    pause()
    expect(look()).toMatchObject({ screen: 'result', run: { outcome: { kind: 'running' } } })
    expect(look().run?.viewer?.focus).toBeDefined()
  })

  it('cancels the one before, and changes nothing on screen until typing pauses', async () => {
    const { save, finish, pause, look, gradings } = await startOnFailure()
    const { run } = look()
    save()
    for (const report of [halfTyped, { ...violatedReport }, passedReport]) {
      save()
      await finish(report)
      expect(look().run).toBe(run)
      expect(look().buildError).toBeUndefined()
    }
    expect(gradings[1]?.signal.aborted).toBe(true)
    pause()
    expect(look()).toMatchObject({ report: passedReport, isOutdated: false })
  })

  it("keeps the failure beside the error if it doesn't build, or the file is gone", async () => {
    const { save, finish, pause, look, gradings } = await startOnFailure()
    save()
    await finish(halfTyped)
    expect(look()).toMatchObject({ report: violatedReport, isOutdated: true, buildError: { line: 7 } })
    pause()
    save()
    gradings.at(-1)?.fail(new UserError('no-file', 'Gone.'))
    await flushPromises()
    expect(look()).toMatchObject({ report: violatedReport, buildError: { message: 'Gone.' } })
    pause()
    save()
    await finish(passedReport)
    expect(look()).toMatchObject({ report: passedReport, buildError: undefined })
  })

  it.each(['h', 'enter', 's', '?', ':'])('waits behind the screen that %s opens', async (key) => {
    const { press, save, finish, pause, look } = await startOnFailure()
    press(key)
    await flushPromises()
    const { screen } = look()
    save()
    await finish(passedReport)
    pause()
    expect(look()).toMatchObject({ screen, report: violatedReport, isOutdated: true })
    press('esc')
    expect(look()).toMatchObject({ screen: 'result', report: passedReport, isOutdated: false })
  })

  it("leaves a learner who went back to the task's text there, until it passes", async () => {
    const { press, save, finish, pause, look } = await startOnFailure()
    press('esc')
    save()
    await finish(violatedReport)
    expect(look()).toMatchObject({ screen: 'task', isOutdated: false, regrading: 'unseen' })
    pause()
    save()
    await finish(passedReport)
    expect(look().screen).toBe('result')
  })
})

describe("a save of a task that isn't open", () => {
  it('selects the task in the list, and previews its result', async () => {
    let report = passedReport
    const { save, finish, look, preview } = start({ isStarted: () => true, lastResult: () => ({ report }) })
    save('1.3')
    expect(preview()).toEqual({ task: '1.3', kind: 'grading' })
    await finish(halfTyped)
    expect(preview()).toMatchObject({ kind: 'error' })
    save('1.3')
    report = violatedReport
    await finish(report)
    expect(preview()).toEqual({ task: '1.3', kind: 'graded', report })
    expect(look().screen).toBe('track')
  })

  it('waits for the open task, and then for earlier saves', async () => {
    const { press, save, finish, look, listActive, gradings } = start()
    press('enter')
    for (const task of ['1.2', '1.3', '1.1']) save(task)
    expect(listActive()).toEqual(['1.1'])
    for (const report of [violatedReport, passedReport, passedReport]) await finish(report)
    expect(gradings.map(({ task }) => task)).toEqual(['1.2', '1.1', '1.2', '1.3'])
    expect(look()).toMatchObject({ report: violatedReport, notice: expect.stringContaining('1.3') })
  })

  it("isn't announced again when its interrupted grading resumes", () => {
    const { press, save, look, gradings } = start()
    press('enter')
    save('1.4')
    expect(look().notice).toContain('1.4')
    save('1.1')
    for (const event of gradeEvents(violatedReport)) gradings[1]?.emit(event)
    expect(gradings.map(({ task }) => task)).toEqual(['1.4', '1.1', '1.4'])
    expect(look().notice).toBe('')
  })

  it('stays in grading while its task opens and closes', async () => {
    const { press, save, finish, look, listActive } = start()
    save('1.2')
    for (const key of ['enter', 'esc', 'enter']) {
      press(key)
      expect(listActive()).toEqual(['1.2'])
    }
    await finish(violatedReport)
    expect(look()).toMatchObject({ screen: 'task', report: violatedReport })
    press('esc')
    expect(listActive()).toEqual([])
  })
})

it('previews a graded stub as not started', () => {
  const { press, preview } = start({ lastResult: () => ({ report: { ...violatedReport, isStub: true } }) })
  press('down')
  expect(preview()).toEqual({ task: '1.2', kind: 'not-started' })
})

describe('opening a task', () => {
  const lastResult = () => ({ report: violatedReport })

  it('marks a saved result of an older program, and grades the new one', async () => {
    const { press, finish, look } = start({ lastResult, isCurrent: async () => false })
    press('enter')
    await flushPromises()
    expect(look()).toMatchObject({ report: violatedReport, isOutdated: true })
    await finish(passedReport)
    expect(look()).toMatchObject({ screen: 'task', report: passedReport, isOutdated: false })
  })

  it.each([
    { name: 'an edited program without a result', changes: { isStarted: () => true }, count: 1 },
    { name: 'a stub', changes: {}, count: 0 },
    { name: 'a program with a current result', changes: { isStarted: () => true, lastResult }, count: 0 },
  ])('starts $count gradings for $name', async ({ changes, count }) => {
    const { press, gradings } = start(changes)
    press('enter')
    await flushPromises()
    expect(gradings).toHaveLength(count)
  })
})

it.each([[[]], [['h']], [['enter']], [['esc']]])('draws the mark after the keys %j', async (keys) => {
  const { services, save, finish } = createEditor()
  const { press } = await renderApp(services)
  await press('enter', 'g')
  await finish(violatedReport)
  expect(await press()).not.toContain('outdated')
  save()
  await finish(halfTyped)
  expect(await press('x', ...keys)).toContain('outdated result')
})
