import { describe, expect, it, vi } from 'vitest'
import type { GradeEvent } from '../../../lib/grading/grade/grade-event.ts'
import type { Report } from '../../../lib/grading/grade/report.ts'
import { UserError } from '../../../lib/simulator/protocol/user-error.ts'
import { createCache } from '../../../lib/ui/terminal/cache.ts'
import type { ScreenContext } from '../../../lib/ui/terminal/screen-view.ts'
import type { TuiServices } from '../../../lib/ui/terminal/services.ts'
import { createSession, type Leaving, type TuiSession } from '../../../lib/ui/terminal/session.ts'
import { shownOn } from '../../../lib/ui/terminal/study/state.ts'
import { selectedEntry } from '../../../lib/ui/terminal/track/state.ts'
import { loadMarkdownRenderer } from '../../../lib/ui/text/markdown.ts'
import { paintPlain } from '../../../lib/ui/text/paint.ts'
import { unicodeSymbols } from '../../../lib/ui/text/symbols.ts'
import { brokenReport, passedReport, violatedReport } from '../text/report/reports.ts'
import { fakeServices, gradeAtOnce, gradeEvents, manualClock } from './fakes.ts'

const render = await loadMarkdownRenderer()
const tools: ScreenContext = {
  paint: paintPlain,
  symbols: unicodeSymbols,
  render,
  base: '/home/ada',
  isScreenReader: false,
  remember: createCache(),
}

function begin(changes: Partial<TuiServices> = {}, given: Partial<ScreenContext> = {}) {
  const leavings: Leaving[] = []
  const services = fakeServices(changes)
  const session = createSession(services, {
    ...{ size: { columns: 80, rows: 24 }, tools: { ...tools, ...given } },
    isScreenReader: given.isScreenReader ?? false,
    onLeave: (leaving) => leavings.push(leaving),
  })
  const press = (...keys: string[]) => {
    for (const key of keys) session.press(key)
  }
  return { session, services, leavings, press }
}

/** Gradings that a test lets go on as it likes. */
function heldGradings() {
  const gradings: {
    tell: (event: GradeEvent) => void
    finish: (report: Report) => void
    fail: (error: unknown) => void
    signal: AbortSignal
  }[] = []
  const grade: TuiServices['grade'] = (_task, tell, signal) =>
    new Promise((finish, fail) => gradings.push({ tell, finish, fail, signal }))
  return { gradings, grade }
}

const settled = () => new Promise((resolve) => setImmediate(resolve))

const outcome = ({ state }: TuiSession) => state.run?.outcome.kind

describe('opening a task', () => {
  it('shows its text, its file and its hints so far', () => {
    const { session, press } = begin()
    press('enter')
    expect(session.state).toMatchObject({ screen: 'task', task: { file: passedReport.file, scroll: 0 } })
  })

  it('opens the one at the cursor', () => {
    const { session, press } = begin()
    press('end', 'enter')
    expect(session.state).toMatchObject({ screen: 'task', task: { task: { number: '4.5' } } })
  })

  it('where the search found none says so and stays on the list', () => {
    const { session, press } = begin()
    press('/', 'z', 'z', 'enter', 'enter')
    expect(session.state).toMatchObject({ screen: 'track', notice: 'No task is selected.' })
  })

  it('whose text cannot be read says why, and the list still works', () => {
    const { session, press } = begin({
      textOf: () => {
        throw new UserError('gone', 'The text of 1.1 is gone; install again.')
      },
    })
    press('enter')
    expect(session.state).toMatchObject({
      screen: 'track',
      notice: 'The text of 1.1 is gone; install again.',
    })
    press('down')
    expect(session.state).toMatchObject({ notice: '', track: { selected: '1.2' } })
  })
})

describe('searching', () => {
  it('takes letters, spaces and q into the query', () => {
    const { session, press } = begin()
    press('/', 'q', 'space', 'j', 'backspace')
    expect(session.state.track).toMatchObject({ searching: true, query: 'q ' })
    press('esc')
    expect(session.state.track).toMatchObject({ searching: false, query: '' })
  })

  it('opens the task found by one key, and comes back to what was found', () => {
    const { session, press } = begin()
    press('/', ...'2p-set', 'enter')
    expect(session.state).toMatchObject({ screen: 'task', task: { task: { number: '4.2' } } })
    press('esc', 'q')
    expect(session.state).toMatchObject({ screen: 'track', track: { searching: false, query: '2p-set' } })
  })
})

describe('grading', () => {
  it('shows the result, remembers it and asks for the progress again', async () => {
    const { session, services, press } = begin()
    services.progress.status = 'started'
    press('enter')
    services.progress.status = 'passed'
    press('g')
    await settled()
    expect(outcome(session)).toBe('graded')
    expect(session.lastReport).toEqual(passedReport)
    expect(session.state.task?.progress.status).toBe('passed')
    expect(selectedEntry(session.state.track)?.status).toBe('passed')
  })

  it('that fails for a reason of our own says so and can be tried again', async () => {
    let attempts = 0
    const { session, press } = begin({
      grade: async (_task, onEvent) => {
        if (attempts++ === 0) throw new Error('no more processes')
        return gradeAtOnce(passedReport, onEvent)
      },
    })
    press('enter', 'g')
    await settled()
    expect(session.state.run?.outcome).toEqual({
      kind: 'error',
      message: 'The workbench made a mistake of its own: no more processes',
      isInternal: true,
    })
    press('r')
    await settled()
    expect(outcome(session)).toBe('graded')
  })

  it('that cannot begin tells what to do', async () => {
    const { session, press } = begin({
      grade: async () => {
        throw new UserError('no-file', 'Your file is gone; `npx workbench reset 1.1` brings it back.')
      },
    })
    press('enter', 'g')
    await settled()
    expect(session.state.run?.outcome).toMatchObject({
      isInternal: false,
      message: expect.stringContaining('reset 1.1'),
    })
  })

  it('whose result cannot be recorded shows it, and says so', async () => {
    const { session, press } = begin({
      grade: async (_task, onEvent) => {
        gradeAtOnce(passedReport, onEvent)
        throw new UserError('disk-full', 'The disk is full.')
      },
    })
    press('enter', 'g')
    await settled()
    expect(session.state).toMatchObject({ notice: 'The disk is full.', run: { outcome: { kind: 'graded' } } })
    expect(session.lastReport).toBe(passedReport)
  })

  it('is stopped by esc, and its late events are not heard', async () => {
    const { gradings, grade } = heldGradings()
    const { session, press } = begin({ grade })
    press('enter', 'g')
    gradings[0]?.tell(gradeEvents(violatedReport)[0] as GradeEvent)
    press('esc')
    expect(gradings[0]?.signal.aborted).toBe(true)
    expect(session.state).toMatchObject({ screen: 'task', notice: 'Grading stopped.' })
    for (const event of gradeEvents(violatedReport)) gradings[0]?.tell(event)
    gradings[0]?.finish(violatedReport)
    await settled()
    expect(outcome(session)).toBe('stopped')
    expect(session.lastReport).toBeUndefined()
  })

  it('begins with the failure that was on the screen', async () => {
    const plans: (number | undefined)[] = []
    const { session, press } = begin({
      grade: async (_task, onEvent, _signal, _enough, again) => {
        plans.push(again?.seed)
        return gradeAtOnce(violatedReport, onEvent)
      },
    })
    press('enter', 'g')
    await settled()
    const shown = session.state.run?.viewer?.network.trace.plan.seed
    press('r')
    await settled()
    expect(plans).toEqual([undefined, shown])
  })

  it('makes the failing run no smaller once a key is pressed', async () => {
    let enough: AbortSignal | undefined
    const { press } = begin({
      grade: (_task, onEvent, _signal, smallEnough) => {
        enough = smallEnough
        const [run] = gradeEvents(violatedReport).filter(
          (event) => event.kind === 'run' && event.failed.length > 0,
        )
        if (run?.kind === 'run' && run.failed[0])
          onEvent({ kind: 'shrinking', trace: run.trace, failed: run.failed[0] })
        return new Promise(() => {})
      },
    })
    press('enter', 'g')
    expect(enough?.aborted).toBe(false)
    press('right')
    expect(enough?.aborted).toBe(true)
  })

  it('is not begun twice by g, but begun again by r', async () => {
    const { gradings, grade } = heldGradings()
    const { session, press } = begin({ grade })
    press('enter', 'g', 'g')
    expect(gradings).toHaveLength(1)
    expect(session.state.notice).toContain('in progress')
    press('r')
    expect(gradings).toHaveLength(2)
    expect(gradings.map(({ signal }) => signal.aborted)).toEqual([true, false])
    gradings[0]?.fail(new Error('aborted'))
    await settled()
    expect(outcome(session)).toBe('running')
    gradings[1]?.finish(passedReport)
    await settled()
    expect(outcome(session)).toBe('graded')
  })

  it('keeps time only while something moves', async () => {
    const clock = manualClock()
    const { gradings, grade } = heldGradings()
    const { session, press } = begin({ clock, grade })
    press('enter')
    expect(clock.running).toBe(0)
    press('g')
    expect(clock.running).toBe(1)
    for (const event of gradeEvents(passedReport)) gradings[0]?.tell(event)
    expect(session.state.run?.viewer?.isPlaying).toBe(true)
    clock.pass(10_000)
    expect(session.state.run?.viewer?.isPlaying).toBe(false)
    expect(clock.running).toBe(0)
    press('space')
    expect(clock.running).toBe(1)
    clock.pass(10_000)
    expect(clock.running).toBe(0)
  })

  it('moves nothing by itself for a screen reader', async () => {
    const clock = manualClock()
    const { session, press } = begin({ clock }, { isScreenReader: true })
    press('enter', 'g')
    await settled()
    expect(clock.running).toBe(0)
    expect(session.state.run?.viewer?.isPlaying).toBe(false)
    press('space')
    expect(session.state.notice).toContain('screen reader')
  })
})

describe('going on from a result', () => {
  const violated: TuiServices['grade'] = async (_task, onEvent) => gradeAtOnce(violatedReport, onEvent)

  it('opens the next task once this one is passed', async () => {
    const { session, press } = begin()
    press('enter', 'g')
    await settled()
    press('n')
    expect(session.state).toMatchObject({ screen: 'task', task: { task: { number: '1.2' } } })
    press('esc')
    expect(session.state).toMatchObject({ screen: 'track', track: { selected: '1.2' } })
    const failing = begin({ grade: violated })
    failing.press('enter', 'g')
    await settled()
    failing.press('n')
    expect(failing.session.state.notice).toContain('Pass this task first')
  })

  it('reads about the mistake that was recognised, and comes back to the result', async () => {
    const { session, press } = begin({ grade: violated })
    press('enter', 'g')
    await settled()
    press('x')
    await settled()
    const { study } = session.state
    expect(study && shownOn(study, 'mistakes')[study.at.mistakes]?.slug).toBe('no-dedup')
    expect(session.state).toMatchObject({ screen: 'study', study: { shelf: 'mistakes', task: '1.1' } })
    press('esc')
    expect(session.state.screen).toBe('run')
    press('i')
    expect(session.state.study).toMatchObject({ shelf: 'interview' })
  })
})

describe('pasted text', () => {
  it('is typed where text is typed, and does nothing anywhere else', () => {
    const { session, press } = begin()
    session.paste('q\rg')
    expect(session.state).toMatchObject({ screen: 'track', notice: 'Pasted text does nothing here.' })
    press('/')
    session.paste('tree\r')
    expect(session.state.track).toMatchObject({ searching: true, query: 'tree' })
  })
})

describe('a grading in another terminal', () => {
  /** Somebody who has graded here, without success, and then passes elsewhere. */
  async function passElsewhere() {
    let report = violatedReport
    let tell = () => {}
    const { session, services, press } = begin({
      grade: async (_task, onEvent) => gradeAtOnce(report, onEvent),
      lastResult: () => ({ report: structuredClone(report) }),
      watchRecord(onChange) {
        tell = onChange
        return () => {}
      },
    })
    press('enter', 'g')
    await settled()
    const heardOfOwn = () => tell()
    const pass = () => {
      report = { ...passedReport, durationMs: 99 }
      services.progress.status = 'passed'
      tell()
    }
    return { session, heardOfOwn, pass }
  }

  it('shows in the list, in the result and in what is printed at the end', async () => {
    const { session, pass } = await passElsewhere()
    pass()
    expect(selectedEntry(session.state.track)?.status).toBe('passed')
    expect(session.state).toMatchObject({
      run: { outcome: { kind: 'graded', report: { verdict: 'passed', durationMs: 99 } } },
      notice: 'Your program was graded in another terminal; this is the result.',
    })
    expect(session.lastReport).toMatchObject({ verdict: 'passed', durationMs: 99 })
  })

  it('is not what a grading on this screen is taken for', async () => {
    const { session, heardOfOwn } = await passElsewhere()
    const { run } = session.state
    heardOfOwn()
    expect(session.state.run).toBe(run)
    expect(session.state.notice).toBe('')
  })

  it('shows when its task is opened only afterwards', () => {
    const { session, press } = begin({ lastResult: () => ({ report: violatedReport }) })
    press('enter', 'enter')
    expect(session.state).toMatchObject({ screen: 'run', run: { outcome: { report: violatedReport } } })
  })
})

describe('hints', () => {
  it('come one at a time, are recorded, and are scrolled to', () => {
    const { session, services, press } = begin()
    press('enter', 'tab', 'h')
    expect(services.progress.hints).toEqual([1])
    expect(session.state.task?.progress.hints).toEqual([1])
    expect(session.state.task?.scroll).toBeGreaterThan(0)
  })

  it('about the check that failed come first', async () => {
    const { session, press } = begin({
      grade: async (_task, onEvent) => gradeAtOnce(violatedReport, onEvent),
    })
    press('enter', 'g')
    await settled()
    press('h', 'h')
    expect(session.state.task?.progress.hints).toEqual([3, 1])
  })

  it('end, and say so', () => {
    const { session, press } = begin()
    press('enter', 'h', 'h', 'h', 'h')
    expect(session.state.notice).toBe('All 3 hints are shown, below the text.')
  })

  it('are shown even where they cannot be recorded', async () => {
    const { session, press } = begin({
      recordHint: async () => {
        throw new UserError('disk-full', 'The disk is full.')
      },
    })
    press('enter', 'h')
    await settled()
    expect(session.state).toMatchObject({ notice: 'The disk is full.', task: { progress: { hints: [1] } } })
  })
})

describe('watching', () => {
  it('grades after each change, until it is turned off', async () => {
    const stop = vi.fn()
    let change = () => {}
    const { gradings, grade } = heldGradings()
    const { session, press } = begin({
      grade,
      watch(_file, onChange) {
        change = onChange
        return stop
      },
    })
    press('enter', 'w')
    expect(session.state.task?.watching).toBe(true)
    change()
    change()
    expect(gradings.map(({ signal }) => signal.aborted)).toEqual([true, false])
    press('w')
    expect(stop).toHaveBeenCalledOnce()
    expect(session.state.task?.watching).toBe(false)
  })

  it('ends when the task is left', () => {
    const stop = vi.fn()
    const { session, press } = begin({ watch: () => stop })
    press('enter', 'w', 'esc')
    expect(stop).toHaveBeenCalledOnce()
    expect(session.state).toMatchObject({ screen: 'track', notice: 'No longer watching the task you left.' })
  })
})

describe('leaving', () => {
  it('q asks for 0 and Ctrl-C for 130, from every screen', () => {
    for (const keys of [[], ['/'], ['enter'], ['enter', 'g'], ['?']]) {
      const { leavings, press } = begin()
      press(...keys, 'ctrl-c')
      expect(leavings).toEqual([{ kind: 'quit', exitCode: 130 }])
    }
    const { leavings, press } = begin()
    press('enter', 'q')
    expect(leavings).toEqual([{ kind: 'quit', exitCode: 0 }])
  })

  it('for the editor names the file, and the line that ended the program if one did', async () => {
    const { leavings, press } = begin({
      grade: async (_task, onEvent) => gradeAtOnce(brokenReport, onEvent),
    })
    press('enter', 'e', 'g')
    await settled()
    press('e')
    const { file } = passedReport
    expect(leavings).toEqual([
      { kind: 'edit', file },
      { kind: 'edit', file, line: 7 },
    ])
  })

  it('stops what goes on, and waits until the grading has let go', async () => {
    const { gradings, grade } = heldGradings()
    const { session, press } = begin({ grade })
    press('enter', 'g')
    const closed = vi.fn()
    const closing = session.close().then(closed)
    expect(gradings[0]?.signal.aborted).toBe(true)
    await settled()
    expect(closed).not.toHaveBeenCalled()
    gradings[0]?.fail(new Error('aborted'))
    await closing
    expect(closed).toHaveBeenCalled()
  })

  it('does not wait for ever', async () => {
    const clock = manualClock()
    const { session, press } = begin({ clock, grade: () => new Promise(() => {}) })
    press('enter', 'g')
    const closing = session.close()
    clock.pass(1000)
    await expect(closing).resolves.toBeUndefined()
  })
})
