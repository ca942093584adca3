import type { Timer } from './api.ts'
import type { NodePort } from './port.ts'

type Task = { run: () => unknown; everyMs: number | undefined; activity: string }

/** Holds a node's timer callbacks. The port decides when they fire. */
export type TimerRegistry = ReturnType<typeof createTimers>

// Captured before the learner's code can replace it.
const { min } = Math
const maxDelayMs = 2_147_483_647

export async function reportRejection(
  port: NodePort,
  result: PromiseLike<unknown>,
  activity: string,
): Promise<void> {
  try {
    await result
  } catch (error) {
    port.fail(error, activity)
  }
}

export function createTimers(port: NodePort) {
  const tasks: { [timer: number]: Task } = Object.create(null)
  let lastTimerId = 0

  function clear(timer: number): void {
    if (tasks[timer] === undefined) return
    delete tasks[timer]
    port.clearTimer(timer)
  }

  return {
    set(ms: number, run: () => unknown, repeat: boolean, activity: string): number {
      if (typeof run !== 'function')
        throw new TypeError(`${activity} needs a function to call, not ${run === null ? 'null' : typeof run}`)
      const delay = clampDelay(ms) || (repeat ? 1 : 0)
      const timer = ++lastTimerId
      tasks[timer] = { run, everyMs: repeat ? delay : undefined, activity }
      port.setTimer(timer, delay)
      return timer
    },
    clear,
    fire(timer: number): void {
      const task = tasks[timer]
      if (task === undefined) return
      // Reschedule first, so that the interval survives a throw and the task can cancel itself.
      if (task.everyMs === undefined) delete tasks[timer]
      else port.setTimer(timer, task.everyMs)
      try {
        const { run } = task
        const result = run()
        if (isThenable(result)) void reportRejection(port, result, task.activity)
      } catch (error) {
        port.fail(error, task.activity)
      }
    },
    createHandle: (timer: number): Timer => ({ cancel: () => clear(timer) }),
  }
}

export function isThenable(result: unknown): result is PromiseLike<unknown> {
  return (
    typeof result === 'object' && result !== null && typeof (result as { then?: unknown }).then === 'function'
  )
}

/** As in Node.js, an invalid delay or one below 1 ms means as soon as possible. */
function clampDelay(ms: unknown): number {
  const delay = typeof ms === 'number' ? ms : typeof ms === 'string' ? +ms : 0
  return delay >= 1 ? min(delay, maxDelayMs) : 0
}
