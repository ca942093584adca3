import type { CodeLine, CodeStep } from '../../../runtime/program/code-recording.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'

/** One timer's life. It has no `line` if the runtime set it, as it does for an RPC's timeout. */
export type CodeTimer = {
  setBy: CodeStep
  line: CodeLine | undefined
  delayMs: number
  firings: CodeStep[]
  canceled?: { step: CodeStep; line: CodeLine | undefined }
}

const timersBySteps = new WeakMap<CodeStep[], CodeTimer[]>()

/** The timers of one node's steps, in the order that they were set. */
export function listTimers(steps: CodeStep[]): CodeTimer[] {
  const timers = timersBySteps.get(steps) ?? collectTimers(steps)
  timersBySteps.set(steps, timers)
  return timers
}

function collectTimers(steps: CodeStep[]): CodeTimer[] {
  const timers: CodeTimer[] = []
  const byId = new Map<number, CodeTimer>()
  for (const step of steps) {
    if (step.activity === startupLabel) byId.clear()
    for (const action of step.timers ?? []) {
      const { id, line } = action
      const timer = byId.get(id)
      switch (action.kind) {
        case 'set': {
          const created = { setBy: step, line, delayMs: action.delayMs, firings: [] }
          byId.set(id, created)
          timers.push(created)
          break
        }
        case 'fired':
          timer?.firings.push(step)
          break
        case 'canceled':
          if (timer) timer.canceled = { step, line }
          break
      }
    }
  }
  return timers
}

export function findFiredTimer(steps: CodeStep[], step: CodeStep): CodeTimer | undefined {
  return listTimers(steps).find(({ firings }) => firings.includes(step))
}

/** When the timer is first due, in simulated ms. */
export const getDueTime = ({ setBy, delayMs }: CodeTimer) => setBy.at + delayMs

/** A timer that isn't due by `endsAt`, which the program set in `step` or when one of that step's RPCs timed out. */
export function findPendingTimer(steps: CodeStep[], step: CodeStep, endsAt: number): CodeTimer | undefined {
  const timers = listTimers(steps)
  const timeouts = timers
    .filter(({ setBy, line }) => setBy === step && !line)
    .flatMap(({ firings }) => firings)
  const setters = new Set([step, ...timeouts])
  return timers.find(
    (timer) => setters.has(timer.setBy) && timer.line && !timer.canceled && getDueTime(timer) > endsAt,
  )
}
