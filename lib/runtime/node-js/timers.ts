import { createTypeError } from '../realm/node-errors.ts'
import { type AbortOptions, checkNotAborted, rejectOnAbort } from './abort.ts'

export const timers = { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate }

function checkDelay(ms: unknown): void {
  if (ms !== undefined && typeof ms !== 'number') throw createTypeError('delay', 'a number')
}

/** The `ref` option has no effect, because a simulated node never exits for lack of work. */
function waitFor(
  schedule: (wake: () => void) => Disposable,
  value?: unknown,
  options: AbortOptions = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    checkNotAborted(options)
    const timer = schedule(() => {
      ignoreAbort()
      resolve(value)
    })
    const ignoreAbort = rejectOnAbort(options, (error) => {
      timer[Symbol.dispose]()
      reject(error)
    })
  })
}

function sleep(ms?: number, value?: unknown, options?: AbortOptions): Promise<unknown> {
  const schedule = (wake: () => void) => {
    checkDelay(ms)
    return timers.setTimeout(wake, ms)
  }
  return waitFor(schedule, value, options)
}

/** The interval keeps running while the consumer is busy, and the ticks that it missed follow at once. */
async function* repeat(ms?: number, value?: unknown, options: AbortOptions = {}): AsyncGenerator<unknown> {
  checkDelay(ms)
  checkNotAborted(options)
  let dueCount = 0
  let wake = () => {}
  const interval = timers.setInterval(() => {
    dueCount++
    wake()
  }, ms)
  const ignoreAbort = rejectOnAbort(options, () => {
    interval.close()
    wake()
  })
  try {
    for (;;) {
      checkNotAborted(options)
      if (dueCount === 0)
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      for (; dueCount > 0; dueCount--) yield value
    }
  } finally {
    interval.close()
    ignoreAbort()
  }
}

export const timersPromises = {
  setTimeout: sleep,
  setImmediate: (value?: unknown, options?: AbortOptions) => waitFor(timers.setImmediate, value, options),
  setInterval: repeat,
  scheduler: {
    wait: (ms?: number, options?: AbortOptions) => sleep(ms, undefined, options),
    yield: () => waitFor(timers.setImmediate),
  },
}
