import { describe, expect, it } from 'vitest'
import type { GradeEvent } from '../../../lib/grading/grade/grade-event.ts'
import type { RunEnd } from '../../../lib/simulator/trace/event.ts'
import { type AppAction, reduce } from '../../../lib/ui/terminal/reduce.ts'
import { toldOf } from '../../../lib/ui/terminal/run/exhibit.ts'
import { isMoving } from '../../../lib/ui/terminal/run/reduce.ts'
import { isWrong, type RunState } from '../../../lib/ui/terminal/run/state.ts'
import { type AppState, initialState } from '../../../lib/ui/terminal/state.ts'
import { visibleEntries } from '../../../lib/ui/terminal/track/state.ts'
import { broadcast, floodTrace, ring } from '../text/flood.ts'
import { brokenReport, passedReport, violatedReport } from '../text/report/reports.ts'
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
  const heard = events.map((event): AppAction => ({ kind: 'event', event, still: false }))
  return reduced(opened, { kind: 'grade', at: 1000 }, ...heard)
}

function threw(at: number): RunEnd {
  return { kind: 'threw', at, node: 'n4', while: 'the handler of "broadcast"', error: 'Error', stack: '' }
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

describe('a grading', () => {
  it('shows a check as failed as soon as one run fails it', () => {
    const [planned, ...runs] = gradeEvents(violatedReport)
    const { run } = graded(planned as GradeEvent, ...runs.slice(0, 9))
    expect(run?.checks.filter(({ failed }) => failed).map(({ id }) => id)).toEqual(['silent', 'lean'])
    expect(run?.past).toHaveLength(9)
  })

  it('ends with its report', () => {
    const { run } = graded(...gradeEvents(violatedReport))
    expect(run?.outcome).toEqual({ kind: 'graded', report: violatedReport })
  })

  it('that ended is not ended again by what comes late', () => {
    const state = reduced(graded(...gradeEvents(passedReport)), {
      kind: 'ended',
      outcome: { kind: 'stopped' },
    })
    expect(state.run?.outcome.kind).toBe('graded')
  })

  it('belongs to its task: another one opens without it, the same one with it', () => {
    const state = graded(...gradeEvents(passedReport))
    const reopen = (task = basicBroadcast) =>
      reduced(state, { kind: 'open', task: { ...(opened.task as NonNullable<AppState['task']>), task } })
    expect(reopen().run).toBeDefined()
    expect(reopen(track.tasks[1]).run).toBeUndefined()
  })
})

describe('the run that is looked at', () => {
  const ticks = (state: AppState, ms: number): AppState => {
    let now = state.run?.now ?? 0
    const end = now + ms
    let played = state
    while (now < end) {
      now += 50
      played = reduced(played, { kind: 'tick', now })
    }
    return played
  }
  const exhibit = (state: AppState) => state.run?.exhibit as NonNullable<RunState['exhibit']>
  const failed = graded(...gradeEvents(violatedReport))
  const passed = graded(...gradeEvents(passedReport))

  it('is the first failure from the moment it is known, standing where it breaks', () => {
    const events = gradeEvents(violatedReport)
    const early = graded(...events.slice(0, 10))
    expect(early.run?.outcome.kind).toBe('running')
    for (const state of [early, failed]) expect(exhibit(state)).toMatchObject({ at: 40, playing: false })
    expect(exhibit(early).why?.check.id).toBe('silent')
  })

  it('is not exchanged for another while the learner looks at it', () => {
    const events = gradeEvents(violatedReport).map(
      (event): AppAction => ({ kind: 'event', event, still: false }),
    )
    const held = reduced(opened, { kind: 'grade', at: 0 }, ...events.slice(0, 10), { kind: 'step', by: 1 })
    expect(reduced(held, ...events.slice(10)).run?.exhibit).toBe(held.run?.exhibit)
  })

  it('can be exchanged for the smaller run that was made of it meanwhile', () => {
    const events = gradeEvents(violatedReport)
    const [first] = events.flatMap((event) =>
      event.kind === 'run' && event.failed.length > 0 ? [event] : [],
    )
    if (first?.failed[0] === undefined) throw new Error('No run fails.')
    const small = floodTrace(ring(3), [], {
      scenario: first.failed[0].scenario ?? '',
      seed: first.failed[0].seed ?? 0,
    })
    const told = { ...first.failed[0], message: 'So it is in the smaller run.' }
    const rest = [
      { kind: 'shrinking' as const, trace: small, failed: told },
      { kind: 'done' as const, report: violatedReport, featuredRun: small },
    ].map((event): AppAction => ({ kind: 'event', event, still: false }))
    const held = reduced(graded(...events.slice(0, -1)), { kind: 'break' }, ...rest)
    expect(exhibit(held).network.trace).not.toBe(small)
    expect(exhibit(reduced(held, { kind: 'failure', by: 1 })).network.trace).toBe(small)
    const early = reduced(graded(...events.slice(0, -1)), ...rest.slice(0, 1), { kind: 'failure', by: 1 })
    expect(exhibit(early)).toMatchObject({ network: { trace: small }, why: { check: told } })
  })

  it('is played after a pass, once, and again when asked', () => {
    expect(exhibit(passed)).toMatchObject({ at: 100, playing: true })
    const end = ticks(passed, 10_000)
    expect(exhibit(end)).toMatchObject({ at: 130, playing: false })
    expect(isMoving(end.run)).toBe(false)
    expect(exhibit(reduced(end, { kind: 'play' }))).toMatchObject({ at: 100, playing: true })
  })

  it('is played faster and slower', () => {
    const moved = (by: 1 | -1) => exhibit(ticks(reduced(passed, { kind: 'speed', by }), 500)).at
    expect(moved(1)).toBeGreaterThan(exhibit(ticks(passed, 500)).at)
    expect(moved(-1)).toBeLessThan(exhibit(ticks(passed, 500)).at)
  })

  it('does not leap over a time in which nothing was drawn', () => {
    const late = reduced(passed, { kind: 'tick', now: (passed.run?.now ?? 0) + 60_000 })
    expect(exhibit(late).at).toBeLessThan(105)
  })

  it('goes from moment to moment, to its ends, to a step of why, and to where it breaks', () => {
    const at = (...actions: AppAction[]) => exhibit(reduced(failed, ...actions)).at
    const [, second] = exhibit(failed).why?.steps ?? []
    expect(at({ kind: 'clock', to: 'first' }, { kind: 'step', by: 1 })).toBe(10)
    expect(at({ kind: 'tell', step: 1 })).toBe(second?.at)
    expect(at({ kind: 'clock', to: 'last' })).toBe(exhibit(failed).network.trace.end.at)
    expect(at({ kind: 'clock', to: 'last' }, { kind: 'break' })).toBe(40)
  })

  it('turns from one value and node to the next and around, at the same moment', () => {
    const trace = floodTrace(ring(5), [broadcast(100, 'n1', 1), broadcast(200, 'n1', 2)])
    const two = reduced(graded(...gradeEvents(passedReport, trace)), { kind: 'step', by: 1 })
    const values = [1, 1, 1].map((_, count) =>
      exhibit(reduced(two, ...Array<AppAction>(count).fill({ kind: 'value', by: 1 }))),
    )
    expect(values.map(({ spread }) => spread.value?.value)).toEqual([1, 2, 1])
    expect(new Set(values.map(({ at }) => at)).size).toBe(1)
    expect(exhibit(reduced(two, { kind: 'node', by: -1 })).node).toBe('n5')
  })

  it('stops at each step that is told of the same moment', () => {
    expect(exhibit(failed).why?.steps).toHaveLength(4)
    const told = (...keys: (1 | -1)[]) =>
      toldOf(
        exhibit(
          reduced(failed, { kind: 'tell', step: 1 }, ...keys.map((by): AppAction => ({ kind: 'step', by }))),
        ),
      )
    expect([told(), told(1), told(1, -1)].map(({ step }) => step)).toEqual([1, 2, 1])
  })

  it('goes from failure to failure: each failed check first, then the other runs that fail', () => {
    const [planned, ...events] = gradeEvents(violatedReport) as [GradeEvent, ...GradeEvent[]]
    const [silent] = violatedReport.checks.filter(({ id }) => id === 'silent')
    const twice = events.map((event) =>
      event.kind === 'run' && event.done > 9 && silent
        ? { ...event, failed: [{ ...silent, seed: event.trace.plan.seed }] }
        : event,
    )
    const state = graded(planned, ...twice)
    const seeds = [0, 1, 2, 3].map(
      (count) =>
        exhibit(reduced(state, ...Array<AppAction>(count).fill({ kind: 'failure', by: 1 }))).network.trace
          .plan.seed,
    )
    expect(seeds).toEqual([3, 9, 10, 11])
  })

  it('has a mark of its own when the program ended it', () => {
    const events = gradeEvents(brokenReport).map((event) =>
      event.kind === 'run' && event.done === 2
        ? { ...event, trace: { ...event.trace, end: threw(event.trace.end.at) } }
        : event,
    )
    const { run } = graded(...events)
    expect(run?.past.map(isWrong).indexOf(true)).toBe(1)
    expect(run?.exhibit?.why).toMatchObject({
      violation: { node: 'n4' },
      steps: [{ text: 'Line 7: seen.add(message)' }],
    })
  })

  it('may be any other of the grading', () => {
    const seed = (state: AppState) => exhibit(state).network.trace.plan.seed
    const next = reduced(failed, { kind: 'past-run', by: 1 })
    expect([seed(failed), seed(next)]).toEqual([3, 4])
    expect(exhibit(next).why).toBeUndefined()
    expect(exhibit(reduced(next, { kind: 'failure', by: 1 })).why?.check.id).toBe('silent')
  })

  it('stands still at its end where nothing is to move by itself', () => {
    const events = gradeEvents(passedReport).map(
      (event): AppAction => ({ kind: 'event', event, still: true }),
    )
    const still = reduced(opened, { kind: 'grade', at: 0 }, ...events)
    expect(exhibit(still)).toMatchObject({ playing: false, at: 130 })
  })

  it('comes back into view when it is stepped through', () => {
    const hidden = reduced(failed, { kind: 'pane', pane: 'result' })
    expect(reduced(hidden, { kind: 'step', by: 1 }).run?.pane).toBe('run')
  })

  it('keeps its messages where they were scrolled to until it is stepped through, and the result where it was', () => {
    const shown = reduced(failed, { kind: 'messages' }, { kind: 'scroll-to', line: 2, limit: 9 })
    expect(shown.run).toMatchObject({ scroll: 0, exhibit: { scroll: 2 } })
    expect(exhibit(reduced(shown, { kind: 'step', by: 1 })).scroll).toBeUndefined()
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
