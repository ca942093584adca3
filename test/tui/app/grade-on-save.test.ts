import { describe, expect, it } from 'vitest'
import { UserError } from '../../../lib/common/user-error.ts'
import type { Report } from '../../../lib/report/report.ts'
import type { TuiServices } from '../../../lib/tui/kit/store/services.ts'
import { typingPauseMs } from '../../../lib/tui/kit/store/watch-saves.ts'
import { getReport } from '../../../lib/tui/screens/run/state.ts'
import { brokenReport, passedReport, violatedReport } from '../../render/reports.ts'
import { debriefedReport, gradeEvents, manualClock } from '../fakes.ts'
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
    listWatched: () => [...watchers.values()],
    pause: () => clock.advance(typingPauseMs),
    save() {
      for (const onChange of [...watchers.keys()]) onChange()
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
  return { ...editor, press, look }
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
    ui.press('enter', 'enter')
    expect(ui.look().notice).not.toBe('')
    ui.save()
    expect(ui.look().notice).toBe('')
  })

  it.each([[[]], [['enter']]])('opens its result after the keys %j', async (keys) => {
    const { press, save, finish, look, gradings } = start()
    press(...keys)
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

it('watches the selected task, then the open one, then the next', async () => {
  const { press, save, finish, listWatched, gradings } = start()
  press('down')
  expect(listWatched()).toEqual(['1.2'])
  press('up', 'enter', 'g')
  await finish(debriefedReport)
  expect(listWatched()).toEqual(['1.1'])
  save()
  press('n')
  expect(listWatched()).toEqual(['1.3'])
  expect(gradings.at(-1)?.signal.aborted).toBe(true)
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
