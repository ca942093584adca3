import { describe, expect, it } from 'vitest'
import type { GradeEvent } from '../../../lib/grading/grade/grade-event.ts'
import { type AppAction, reduce } from '../../../lib/ui/terminal/reduce.ts'
import { type AppState, initialState } from '../../../lib/ui/terminal/state.ts'
import { passedReport, violatedReport } from '../text/report/reports.ts'
import { gradeEvents } from './fakes.ts'
import { basicBroadcast, hints, text, track } from './track.ts'

const entries = track.tasks.map((task) => ({ task, status: 'new' as const, stars: 0 }))
const size = { columns: 80, rows: 24 }
const start = initialState(
  { size, editorError: undefined, isScreenReader: false, baseFolder: '/' },
  track.subtracks,
  entries,
)
const progress = { status: 'started' as const, stars: 0, attempts: 0, hints: [] }
const opened = applyActions(start, {
  kind: 'open',
  task: {
    task: basicBroadcast,
    file: '/a.ts',
    text,
    hints,
    progress,
    isDetailed: false,
    watching: false,
  },
})

function applyActions(state: AppState, ...actions: AppAction[]): AppState {
  return actions.reduce(reduce, state)
}

function applyGradeEvents(...events: GradeEvent[]): AppState {
  const actions = events.map((event): AppAction => ({ kind: 'event', event, autoplay: true }))
  return applyActions(opened, { kind: 'grade', at: 1000 }, ...actions)
}

describe('grading', () => {
  it('ends with its report', () => {
    const { run } = applyGradeEvents(...gradeEvents(violatedReport))
    expect(run?.outcome).toEqual({ kind: 'graded', report: violatedReport })
  })

  it('ignores a stop that arrives after the report', () => {
    const state = applyActions(applyGradeEvents(...gradeEvents(passedReport)), {
      kind: 'ended',
      outcome: { kind: 'stopped' },
    })
    expect(state.run?.outcome.kind).toBe('graded')
  })

  it('keeps its result only while the same task is reopened', () => {
    const state = applyGradeEvents(...gradeEvents(passedReport))
    const reopen = (task = basicBroadcast) =>
      applyActions(state, { kind: 'open', task: { ...(opened.task as NonNullable<AppState['task']>), task } })
    expect(reopen().run).toBeDefined()
    expect(reopen(track.tasks[1]).run).toBeUndefined()
  })
})

describe('going back', () => {
  it('leads from the result to the task, and from the task to the list', () => {
    const state = applyGradeEvents(...gradeEvents(passedReport))
    const task = applyActions(state, { kind: 'back' })
    expect(task.screen).toBe('task')
    expect(applyActions(task, { kind: 'show-run' }).screen).toBe('run')
    expect(applyActions(task, { kind: 'back' })).toMatchObject({ screen: 'track', task: undefined })
  })
})
