import { describe, expect, it } from 'vitest'
import { UserError } from '../../../lib/common/user-error.ts'
import type { GradeEvent } from '../../../lib/report/grade-event.ts'
import { getSelectedEntry, type TrackState } from '../../../lib/tui/screens/track/state.ts'
import { passedReport, violatedReport } from '../../render/reports.ts'
import { debriefedReport, gradeAs, gradeEvents, gradeImmediately, manualClock } from '../fakes.ts'
import {
  deferGrading,
  flushPromises,
  getOutcome,
  inspect,
  startGraded,
  startSession,
} from '../start-session.ts'

describe('grading', () => {
  it('stores the result and refreshes progress', async () => {
    const { session, services, press } = startSession()
    press('enter')
    services.progress.status = 'passed'
    press('g')
    await flushPromises()
    expect(getOutcome(session)).toBe('graded')
    expect(session.lastReport).toEqual(passedReport)
    expect(inspect(session).task?.progress.status).toBe('passed')
    expect(getSelectedEntry(inspect(session).track as TrackState)?.status).toBe('passed')
  })

  it('reports an internal error and can be retried', async () => {
    let attempts = 0
    const { session, press } = await startGraded({
      grade: async (_task, onEvent) => {
        if (attempts++ === 0) throw new Error('no more processes')
        return gradeImmediately(passedReport, onEvent)
      },
    })
    expect(inspect(session).run?.outcome).toEqual({
      kind: 'error',
      message: 'Internal error: no more processes',
      isInternal: true,
    })
    press('g')
    await flushPromises()
    expect(getOutcome(session)).toBe('graded')
  })

  it('reports a user error', async () => {
    const { session } = await startGraded({
      grade: async () => {
        throw new UserError('no-file', 'Your file is gone; `npx workbench reset 1.1` brings it back.')
      },
    })
    expect(inspect(session).run?.outcome).toMatchObject({
      isInternal: false,
      message: expect.stringContaining('reset 1.1'),
    })
  })

  it('shows the result even if saving it fails', async () => {
    const { session } = await startGraded({
      grade: async (_task, onEvent) => {
        gradeImmediately(passedReport, onEvent)
        throw new UserError('disk-full', 'The disk is full.')
      },
    })
    expect(inspect(session)).toMatchObject({
      notice: 'The disk is full.',
      run: { outcome: { kind: 'graded' } },
    })
    expect(session.lastReport).toBe(passedReport)
  })

  it('stops on esc and ignores late events', async () => {
    const { gradings, grade } = deferGrading()
    const { session, press } = startSession({ grade })
    press('enter', 'g')
    gradings[0]?.emit(gradeEvents(violatedReport)[0] as GradeEvent)
    press('esc')
    expect(gradings[0]?.signal.aborted).toBe(true)
    expect(inspect(session)).toMatchObject({ screen: 'task', notice: 'Grading stopped.' })
    for (const event of gradeEvents(violatedReport)) gradings[0]?.emit(event)
    gradings[0]?.finish(violatedReport)
    await flushPromises()
    expect(getOutcome(session)).toBe('stopped')
    expect(session.lastReport).toBeUndefined()
  })

  it('reruns the displayed failure first', async () => {
    const plans: (number | undefined)[] = []
    const { session, press } = await startGraded({
      grade: async (_task, onEvent, _signal, _shrinkSignal, rerunPlan) => {
        plans.push(rerunPlan?.seed)
        return gradeImmediately(violatedReport, onEvent)
      },
    })
    const shown = inspect(session).run?.viewer?.network.trace.plan.seed
    press('g')
    await flushPromises()
    expect(plans).toEqual([undefined, shown])
  })

  it('stops shrinking on a key press', async () => {
    let receivedSignal: AbortSignal | undefined
    const { press } = startSession({
      grade: (_task, onEvent, _signal, shrinkSignal) => {
        receivedSignal = shrinkSignal
        const [run] = gradeEvents(violatedReport).filter(
          (event) => event.kind === 'run' && event.failed.length > 0,
        )
        if (run?.kind === 'run' && run.failed[0])
          onEvent({ kind: 'shrinking', trace: run.trace, failed: run.failed[0] })
        return new Promise(() => {})
      },
    })
    press('enter', 'g')
    expect(receivedSignal?.aborted).toBe(false)
    press('right')
    expect(receivedSignal?.aborted).toBe(true)
  })

  it('restarts on g while running', async () => {
    const { gradings, grade } = deferGrading()
    const { session, press } = startSession({ grade })
    press('enter', 'g', 'g')
    expect(gradings).toHaveLength(2)
    expect(gradings.map(({ signal }) => signal.aborted)).toEqual([true, false])
    gradings[0]?.fail(new Error('aborted'))
    await flushPromises()
    expect(getOutcome(session)).toBe('running')
    gradings[1]?.finish(passedReport)
    await flushPromises()
    expect(getOutcome(session)).toBe('graded')
  })

  it('runs the ticker only while animating', async () => {
    const clock = manualClock()
    const { gradings, grade } = deferGrading()
    const { session, press } = startSession({ clock, grade })
    press('enter')
    expect(clock.timerCount).toBe(0)
    press('g')
    expect(clock.timerCount).toBe(1)
    for (const event of gradeEvents(passedReport)) gradings[0]?.emit(event)
    await flushPromises()
    expect(inspect(session).run?.viewer?.isPlaying).toBe(true)
    clock.advance(10_000)
    expect(inspect(session).run?.viewer?.isPlaying).toBe(false)
    expect(clock.timerCount).toBe(0)
    press('space')
    expect(clock.timerCount).toBe(1)
    clock.advance(10_000)
    expect(clock.timerCount).toBe(0)
  })

  it('stops the ticker while the help or the action list covers the run', () => {
    const clock = manualClock()
    const { press } = startSession({ clock, grade: deferGrading().grade })
    press('enter', 'g')
    const timerCounts = ['?', 'esc', ':', 'esc'].map((key) => {
      press(key)
      return clock.timerCount
    })
    expect(timerCounts).toEqual([0, 1, 0, 1])
  })

  it('disables playback in screen-reader mode', async () => {
    const clock = manualClock()
    const { session, press } = await startGraded({ clock }, { isScreenReader: true })
    expect(clock.timerCount).toBe(0)
    expect(inspect(session).run?.viewer?.isPlaying).toBe(false)
    press('space')
    expect(inspect(session).notice).toContain('screen reader')
  })
})

describe('after a result', () => {
  it("opens the debrief's next task once this one is passed", async () => {
    const { session, press } = await startGraded({ grade: gradeAs(debriefedReport) })
    press('n')
    expect(inspect(session)).toMatchObject({ screen: 'task', task: { task: { number: '1.3' } } })
    press('esc')
    expect(inspect(session)).toMatchObject({ screen: 'track', track: { selected: '1.3' } })
    const failing = await startGraded({ grade: gradeAs(violatedReport) })
    failing.press('n')
    expect(inspect(failing.session).screen).toBe('result')
  })

  it('keeps the result only while the same task is reopened', async () => {
    const { session, press } = await startGraded()
    press('esc', 'esc')
    expect(inspect(session)).toMatchObject({ screen: 'track', task: undefined })
    press('enter', 'enter')
    expect([inspect(session).screen, getOutcome(session)]).toEqual(['result', 'graded'])
    press('esc', 'esc', 'down', 'enter')
    expect(inspect(session).run).toBeUndefined()
  })

  it('opens the detected mistake, then returns to the result', async () => {
    const { session, press } = await startGraded({ grade: gradeAs(violatedReport) })
    press('s')
    await flushPromises()
    const { study } = inspect(session)
    expect(study?.selected.mistakes).toMatchObject({ slug: 'no-dedup' })
    expect(inspect(session)).toMatchObject({ screen: 'study', study: { tab: 'mistakes', task: '1.1' } })
    press('esc')
    expect(inspect(session).screen).toBe('result')
    press(':interview')
    await flushPromises()
    expect(inspect(session).study).toMatchObject({ tab: 'interview' })
  })
})
