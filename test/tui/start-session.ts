import type { GradeEvent } from '../../lib/report/grade-event.ts'
import type { Report } from '../../lib/report/report.ts'
import { createSession, type LeaveRequest, type TuiSession } from '../../lib/tui/app/session.ts'
import type { TuiServices } from '../../lib/tui/kit/store/services.ts'
import { type AppState, getRun, getScreen } from '../../lib/tui/kit/store/state.ts'
import { fakeServices } from './fakes.ts'

/** Expands ":undo" to the keys that search the action list for "undo" and run the first match. */
export const toKeys = (key: string) => (/^:./.test(key) ? [...key, 'enter'] : [key])

export function startSession(changes: Partial<TuiServices> = {}, { isScreenReader = false } = {}) {
  const leaveRequests: LeaveRequest[] = []
  const services = fakeServices(changes)
  const session = createSession(services, {
    size: { columns: 80, rows: 24 },
    isScreenReader,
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
    emit: (event: GradeEvent) => void
    finish: (report: Report) => void
    fail: (error: unknown) => void
    signal: AbortSignal
  }[] = []
  const grade: TuiServices['grade'] = (_task, emit, signal) =>
    new Promise((finish, fail) => gradings.push({ emit, finish, fail, signal }))
  return { gradings, grade }
}

export const flushPromises = () => new Promise((resolve) => setImmediate(resolve))

/** The open screens by kind, the one on display and its run, for assertions. */
export function inspect({ state }: Pick<TuiSession, 'state'>) {
  const screens = Object.fromEntries(state.stack.map((screen) => [screen.kind, screen])) as AppState['closed']
  return {
    ...screens,
    task: screens.task,
    screen: getScreen(state).kind,
    run: getRun(state),
    notice: state.notice,
  }
}

export const getOutcome = (session: TuiSession) => inspect(session).run?.outcome.kind
