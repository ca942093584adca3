import { type AbortOptions, rejectOnAbort } from './abort.ts'

export const timers = { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate }

const sleep = (ms?: number, value?: unknown, options: AbortOptions = {}) =>
  new Promise((resolve, reject) => {
    const timer = timers.setTimeout(() => {
      ignoreAbort()
      resolve(value)
    }, ms)
    const ignoreAbort = rejectOnAbort(options, (error) => {
      timers.clearTimeout(timer)
      reject(error)
    })
  })

export const timersPromises = {
  setTimeout: sleep,
  setImmediate: (value?: unknown, options?: AbortOptions) => sleep(0, value, options),
  async *setInterval(ms?: number, value?: unknown, options?: AbortOptions) {
    for (;;) yield await sleep(ms, value, options)
  },
  scheduler: { wait: (ms?: number, options?: AbortOptions) => sleep(ms, undefined, options) },
}
