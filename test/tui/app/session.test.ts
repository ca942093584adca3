import { describe, expect, it, vi } from 'vitest'
import { UserError } from '../../../lib/common/user-error.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { getSelectedEntry, type TrackState } from '../../../lib/tui/screens/track/state.ts'
import { brokenReport, passedReport, violatedReport } from '../../render/reports.ts'
import { fakeServices, gradeAs, gradeImmediately, manualClock, ringTrace } from '../fakes.ts'
import { deferGrading, flushPromises, inspect, startGraded, startSession } from '../start-session.ts'

describe('opening a task', () => {
  it('opens the selected task with its file', () => {
    const { session, press } = startSession()
    press('end', 'enter')
    expect(inspect(session)).toMatchObject({
      screen: 'task',
      task: { task: { number: '4.5' }, file: passedReport.file },
    })
  })

  it('starts on a named task, with the track behind it', () => {
    const { session, press } = startSession({}, { task: fakeServices().track.tasks[2] })
    expect(inspect(session)).toMatchObject({ screen: 'task', task: { task: { number: '1.3' } } })
    press('esc')
    expect(inspect(session)).toMatchObject({ screen: 'track', track: { selected: '1.3' } })
  })

  it('opens the selected task in the editor on e', () => {
    const { session, press, leaveRequests } = startSession({ getFile: ({ number }) => `${number}.ts` })
    press('down', 'e')
    expect(leaveRequests).toEqual([{ kind: 'edit', file: '1.2.ts' }])
    expect(inspect(session)).toMatchObject({ screen: 'task', task: { task: { number: '1.2' } } })
  })

  it('reports a read error and stays usable', () => {
    const { session, press } = startSession({
      readTask: () => {
        throw new UserError('gone', 'The text of 1.1 is gone; install again.')
      },
    })
    press('enter')
    expect(inspect(session)).toMatchObject({
      screen: 'track',
      notice: 'The text of 1.1 is gone; install again.',
    })
    press('down')
    expect(inspect(session)).toMatchObject({ notice: '', track: { selected: '1.2' } })
  })
})

describe('j and k', () => {
  function inspectAfter(...keys: string[]) {
    const { session, press } = startSession()
    press(...keys)
    return inspect(session)
  }

  it('move in a list and in a form', () => {
    expect(inspectAfter(...'jjk').track?.selected).toBe('1.2')
    expect(inspectAfter(...'fjjk').fanout?.field).toBe(inspectAfter('f', 'down').fanout?.field)
  })

  it('are letters in a text field', () => {
    expect(inspectAfter(...'/jk').track?.query.text).toBe('jk')
    expect(inspectAfter(...'f10k').fanout?.draft.text).toBe('10k')
  })
})

describe('searching', () => {
  it('treats bound keys as text', () => {
    const { session, press } = startSession()
    press('/', 'q', 'space', 'j', 'backspace')
    expect(inspect(session).track as TrackState).toMatchObject({ searching: true, query: { text: 'q ' } })
    press('esc')
    expect(inspect(session).track as TrackState).toMatchObject({ searching: false, query: { text: '' } })
  })

  it('keeps the query after returning from a task', () => {
    const { session, press } = startSession()
    press('/', ...'2p-set', 'enter')
    expect(inspect(session)).toMatchObject({ screen: 'task', task: { task: { number: '4.2' } } })
    press('esc', 'q')
    expect(inspect(session)).toMatchObject({
      screen: 'track',
      track: { searching: false, query: { text: '2p-set' } },
    })
  })
})

describe('pasted text', () => {
  it('goes to the search field and never triggers bindings', () => {
    const { session, press } = startSession()
    session.paste('q\rg')
    expect(inspect(session)).toMatchObject({ screen: 'track', notice: 'Pasted text does nothing here.' })
    press('/')
    session.paste('tree\r')
    expect(inspect(session).track as TrackState).toMatchObject({ searching: true, query: { text: 'tree' } })
  })
})

describe('a grading in another terminal', () => {
  /** Fails the task in this session. `advance` then simulates a pass in another terminal. */
  async function passElsewhere() {
    let report = violatedReport
    let emit = () => {}
    const { session, services } = await startGraded({
      grade: async (_task, onEvent) => gradeImmediately(report, onEvent),
      lastResult: () => ({ report: structuredClone(report) }),
      watchRecord(onChange) {
        emit = onChange
        return () => {}
      },
    })
    const emitOwnResult = () => emit()
    const pass = () => {
      report = { ...passedReport, durationMs: 99 }
      services.progress.status = 'passed'
      services.progress.attempts++
      emit()
    }
    return { session, emitOwnResult, pass }
  }

  it('updates the track, the result and the final report', async () => {
    const { session, pass } = await passElsewhere()
    pass()
    expect(getSelectedEntry(inspect(session).track as TrackState)?.status).toBe('passed')
    expect(inspect(session)).toMatchObject({
      run: { outcome: { kind: 'graded', report: { verdict: 'passed', durationMs: 99 } } },
      notice: 'Your program was graded in another terminal.',
    })
    expect(session.lastReport).toMatchObject({ verdict: 'passed', durationMs: 99 })
  })

  it("isn't confused with this session's own result", async () => {
    const { session, emitOwnResult } = await passElsewhere()
    const { run } = inspect(session)
    emitOwnResult()
    expect(inspect(session).run).toBe(run)
    expect(inspect(session).notice).toBe('')
  })

  it('is loaded when the task opens', () => {
    const { session, press } = startSession({ lastResult: () => ({ report: violatedReport }) })
    press('enter', 'enter')
    expect(inspect(session)).toMatchObject({ screen: 'result', run: { outcome: { report: violatedReport } } })
  })
})

describe("a saved result's run", () => {
  const trace = ringTrace()

  function openSavedResult(reproduced: Trace | undefined) {
    const run = { plan: trace.plan, traceHash: '', buildHash: '' }
    const started = startSession({
      lastResult: ({ number }) => (number === '1.1' ? { report: violatedReport, run } : undefined),
      reproduceRun: async () => reproduced,
    })
    started.press('enter')
    return started
  }

  it('appears once it has been reproduced', async () => {
    const { session } = openSavedResult(trace)
    await flushPromises()
    expect(inspect(session).run?.viewer?.network.trace).toBe(trace)
  })

  it("is replaced by a notice if it can't be reproduced", async () => {
    const { session } = openSavedResult(undefined)
    await flushPromises()
    expect(inspect(session).notice).toContain('Grade again')
  })

  it("doesn't appear in a task that was opened in the meantime", async () => {
    const { session, press } = openSavedResult(trace)
    press('esc', 'down', 'enter')
    await flushPromises()
    expect(inspect(session)).toMatchObject({ task: { task: { number: '1.2' } }, run: undefined, notice: '' })
  })
})

describe('leaving', () => {
  it('exits with 0 on q and 130 on Ctrl-C', () => {
    for (const keys of [[], ['/'], ['enter'], ['enter', 'g'], ['?']]) {
      const { leaveRequests, press } = startSession()
      press(...keys, 'ctrl-c')
      expect(leaveRequests).toEqual([{ kind: 'quit', exitCode: 130 }])
    }
    const { leaveRequests, press } = startSession()
    press('enter', 'q')
    expect(leaveRequests).toEqual([{ kind: 'quit', exitCode: 0 }])
  })

  it("opens the editor at the error's line", async () => {
    const { leaveRequests, press } = startSession({ grade: gradeAs(brokenReport) })
    press('enter', 'e', 'g')
    await flushPromises()
    press('e')
    const { file } = passedReport
    expect(leaveRequests).toEqual([
      { kind: 'edit', file },
      { kind: 'edit', file, line: 7 },
    ])
  })

  it('cancels grading and waits for it', async () => {
    const { gradings, grade } = deferGrading()
    const { session, press } = startSession({ grade })
    press('enter', 'g')
    const closed = vi.fn()
    const closing = session.close().then(closed)
    expect(gradings[0]?.signal.aborted).toBe(true)
    await flushPromises()
    expect(closed).not.toHaveBeenCalled()
    gradings[0]?.fail(new Error('aborted'))
    await closing
    expect(closed).toHaveBeenCalled()
  })

  it('times out if grading never stops', async () => {
    const clock = manualClock()
    const { session, press } = startSession({ clock, grade: () => new Promise(() => {}) })
    press('enter', 'g')
    const closing = session.close()
    clock.advance(1000)
    await expect(closing).resolves.toBeUndefined()
  })
})
