import { describe, expect, it } from 'vitest'
import type { GradeEvent } from '../../../../lib/grading/report/grade-event.ts'
import { type AppState, initialState } from '../../../../lib/ui/terminal/state/app.ts'
import { type AppAction, reduce } from '../../../../lib/ui/terminal/state/reduce.ts'
import { passedReport, violatedReport } from '../../text/report/reports.ts'
import { gradeEvents } from '../fakes.ts'
import { basicBroadcast, hints, text, track } from '../track.ts'

const entries = track.tasks.map((task) => ({ task, status: 'new' as const, stars: 0 }))
const size = { columns: 80, rows: 24 }
const start = initialState(
  { size, editorError: undefined, isScreenReader: false, baseFolder: '/' },
  track.subtracks,
  entries,
)
const progress = { status: 'started' as const, stars: 0, attempts: 0, hints: [] }
const taskState = {
  task: basicBroadcast,
  file: '/a.ts',
  text,
  hints,
  progress,
  page: 'Goal' as const,
  watching: false,
}
const opened = reduce(start, { kind: 'open', task: taskState })

function applyGradeEvents(...events: GradeEvent[]): AppState {
  const actions = events.map((event): AppAction => ({ kind: 'event', event, autoplay: true }))
  return actions.reduce(reduce, reduce(opened, { kind: 'grade', at: 1000 }))
}

describe('grading', () => {
  it('ends with its report', () => {
    const { run } = applyGradeEvents(...gradeEvents(violatedReport))
    expect(run?.outcome).toEqual({ kind: 'graded', report: violatedReport })
  })

  it('ignores a stop that arrives after the report', () => {
    const graded = applyGradeEvents(...gradeEvents(passedReport))
    expect(reduce(graded, { kind: 'ended', outcome: { kind: 'stopped' } }).run?.outcome.kind).toBe('graded')
  })

  it('keeps its result only while the same task is reopened', () => {
    const state = applyGradeEvents(...gradeEvents(passedReport))
    const reopen = (task = basicBroadcast) => reduce(state, { kind: 'open', task: { ...taskState, task } })
    expect(reopen().run).toBeDefined()
    expect(reopen(track.tasks[1]).run).toBeUndefined()
  })
})

describe('going back', () => {
  it('leads from the result to the task, and from the task to the list', () => {
    const state = applyGradeEvents(...gradeEvents(passedReport))
    const task = reduce(state, { kind: 'back' })
    expect(task.screen).toBe('task')
    expect(reduce(task, { kind: 'show-run' }).screen).toBe('run')
    expect(reduce(task, { kind: 'back' })).toMatchObject({ screen: 'track', task: undefined })
  })
})
