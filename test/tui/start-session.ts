import type { GradeEvent } from '../../lib/report/grade-event.ts'
import type { Report } from '../../lib/report/report.ts'
import type { LeaveRequest } from '../../lib/tui/app/input.ts'
import { createSession, type TuiSession } from '../../lib/tui/app/session.ts'
import type { TuiServices } from '../../lib/tui/kit/store/services.ts'
import { getScreen } from '../../lib/tui/kit/store/state.ts'
import { challengesSlot } from '../../lib/tui/screens/challenges/state.ts'
import { fanoutSlot } from '../../lib/tui/screens/fanout/state.ts'
import { hintsSlot } from '../../lib/tui/screens/hints/state.ts'
import { lwwSlot } from '../../lib/tui/screens/lww/state.ts'
import { playSlot } from '../../lib/tui/screens/playground/reduce.ts'
import { practiceSlot } from '../../lib/tui/screens/practice/state.ts'
import { getRun } from '../../lib/tui/screens/run/slot.ts'
import { stepperSlot } from '../../lib/tui/screens/stepper/state.ts'
import { studySlot } from '../../lib/tui/screens/study/state.ts'
import { taskSlot } from '../../lib/tui/screens/task/state.ts'
import { trackSlot } from '../../lib/tui/screens/track/state.ts'
import { fakeServices } from './fakes.ts'

/** Expands ":undo" to the keys that search the action list for "undo" and run the first match. */
export const toKeys = (key: string) => (/^:./.test(key) ? [...key, 'enter'] : [key])

export function startSession(
  changes: Partial<TuiServices> = {},
  options: Partial<Parameters<typeof createSession>[1]> = {},
) {
  const leaveRequests: LeaveRequest[] = []
  const services = fakeServices(changes)
  const session = createSession(services, {
    size: { columns: 80, rows: 24 },
    isScreenReader: false,
    ...options,
    onLeave: (request) => leaveRequests.push(request),
  })
  const press = (...keys: string[]) => {
    for (const key of keys.flatMap(toKeys)) session.press(key)
  }
  return { session, services, leaveRequests, press }
}

/** Opens the first task, grades it, and waits for the outcome. */
export async function startGraded(...options: Parameters<typeof startSession>) {
  const started = startSession(...options)
  started.press('enter', 'g')
  await flushPromises()
  return started
}

/** A `grade` service whose calls stay pending until the test settles them. */
export function deferGrading() {
  const gradings: {
    task: string
    emit: (event: GradeEvent) => void
    finish: (report: Report) => void
    fail: (error: unknown) => void
    signal: AbortSignal
  }[] = []
  const grade: TuiServices['grade'] = (task, emit, signal) =>
    new Promise((finish, fail) => gradings.push({ task: task.number, emit, finish, fail, signal }))
  return { gradings, grade }
}

export const flushPromises = () => new Promise((resolve) => setImmediate(resolve))

/** The open screens by kind, the one on display and its run, for assertions. */
export function inspect({ state }: Pick<TuiSession, 'state'>) {
  return {
    track: trackSlot.find(state),
    task: taskSlot.find(state),
    hints: hintsSlot.find(state),
    play: playSlot.find(state),
    stepper: stepperSlot.find(state),
    study: studySlot.find(state),
    practice: practiceSlot.find(state),
    fanout: fanoutSlot.find(state),
    lww: lwwSlot.find(state),
    challenges: challengesSlot.find(state),
    screen: getScreen(state).kind,
    run: getRun(state),
    notice: state.notice,
  }
}

export const getOutcome = (session: TuiSession) => inspect(session).run?.outcome.kind
