import { describe, expect, it } from 'vitest'
import type { GradeEvent } from '../../../lib/grading/grade/grade-event.ts'
import { type AppAction, reduce } from '../../../lib/ui/terminal/reduce.ts'
import { type AppState, initialState } from '../../../lib/ui/terminal/state.ts'
import { visibleEntries } from '../../../lib/ui/terminal/track/state.ts'
import { passedReport, violatedReport } from '../text/report/reports.ts'
import { gradeEvents } from './fakes.ts'
import { basicBroadcast, hints, text, track } from './track.ts'

const entries = track.tasks.map((task) => ({ task, status: 'new' as const, stars: 0 }))
const size = { columns: 80, rows: 24 }
const start = initialState({ size, noEditor: undefined, isScreenReader: false }, track.subtracks, entries)
const progress = { status: 'started' as const, stars: 0, attempts: 0, hints: [] }
const opened = reduced(start, {
  kind: 'open',
  task: {
    task: basicBroadcast,
    file: '/a.ts',
    text,
    hints,
    progress,
    isDetailed: false,
    watching: false,
    scroll: 0,
  },
})

function reduced(state: AppState, ...actions: AppAction[]): AppState {
  return actions.reduce(reduce, state)
}

function graded(...events: GradeEvent[]): AppState {
  const heard = events.map((event): AppAction => ({ kind: 'event', event, autoplay: true }))
  return reduced(opened, { kind: 'grade', at: 1000 }, ...heard)
}

describe('the list', () => {
  it('begins at the first task that is still to be done', () => {
    const begun = (passed: number) => {
      const met = entries.map((entry, index) =>
        index < passed ? { ...entry, status: 'passed' as const } : entry,
      )
      return initialState({ size, noEditor: undefined, isScreenReader: false }, [], met).track.selected
    }
    expect([0, 1, 18, 19].map(begun)).toEqual(['1.1', '1.2', '4.5', '1.1'])
  })

  it('moves its cursor, and stops at both ends', () => {
    expect(reduced(start, { kind: 'select', by: 2 }).track.selected).toBe('1.3')
    expect(reduced(start, { kind: 'select', by: -1 }).track.selected).toBe('1.1')
    expect(reduced(start, { kind: 'select', by: Number.POSITIVE_INFINITY }).track.selected).toBe('4.5')
  })

  it('is left with the tasks that have all words of the query', () => {
    const { track } = reduced(start, { kind: 'search' }, { kind: 'search-type', text: 'TREE adv' })
    expect(visibleEntries(track).map(({ task }) => task.number)).toEqual(['3.2', '3.3'])
    expect(track.selected).toBe('3.2')
  })

  it('takes letters of the query away again', () => {
    const typed = reduced(start, { kind: 'search-type', text: 'gset' }, { kind: 'search-erase' })
    expect(typed.track.query).toBe('gse')
  })

  it('shows everything again when the search ends', () => {
    const typed = reduced(start, { kind: 'search' }, { kind: 'search-type', text: 'lww' })
    expect(reduced(typed, { kind: 'search-end' }).track).toMatchObject({
      query: '',
      selected: '4.3',
    })
  })
})

describe('a text', () => {
  it('scrolls no further than it goes', () => {
    const scrolled = reduced(opened, { kind: 'scroll-to', line: 50, limit: 30 })
    expect(scrolled.task?.scroll).toBe(30)
    expect(reduced(scrolled, { kind: 'scroll-to', line: -70, limit: 30 }).task?.scroll).toBe(0)
  })

  it('stays where it is while the list of keys above it scrolls', () => {
    const { help, task } = reduced(
      opened,
      { kind: 'help', open: true },
      { kind: 'scroll-to', line: 3, limit: 9 },
    )
    expect([help, task?.scroll]).toEqual([3, 0])
  })
})

describe('grading', () => {
  it('ends with its report', () => {
    const { run } = graded(...gradeEvents(violatedReport))
    expect(run?.outcome).toEqual({ kind: 'graded', report: violatedReport })
  })

  it('ignores a stop that arrives after the report', () => {
    const state = reduced(graded(...gradeEvents(passedReport)), {
      kind: 'ended',
      outcome: { kind: 'stopped' },
    })
    expect(state.run?.outcome.kind).toBe('graded')
  })

  it('keeps its result only while the same task is reopened', () => {
    const state = graded(...gradeEvents(passedReport))
    const reopen = (task = basicBroadcast) =>
      reduced(state, { kind: 'open', task: { ...(opened.task as NonNullable<AppState['task']>), task } })
    expect(reopen().run).toBeDefined()
    expect(reopen(track.tasks[1]).run).toBeUndefined()
  })
})

describe('going back', () => {
  it('leads from the result to the task, and from the task to the list', () => {
    const state = graded(...gradeEvents(passedReport))
    const task = reduced(state, { kind: 'back' })
    expect(task.screen).toBe('task')
    expect(reduced(task, { kind: 'show-run' }).screen).toBe('run')
    expect(reduced(task, { kind: 'back' })).toMatchObject({ screen: 'track', task: undefined })
  })
})
