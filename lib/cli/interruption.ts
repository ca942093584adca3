import { constants } from 'node:os'
import { setTimeout } from 'node:timers/promises'

/** The process received SIGINT, SIGTERM or SIGHUP. */
export class InterruptedError extends Error {
  override readonly name = 'Interrupted'
  readonly signal: NodeJS.Signals

  constructor(signal: NodeJS.Signals) {
    super(signal)
    this.signal = signal
  }

  /** Follows the shell convention, which gives 130 for Ctrl-C. */
  get exitCode(): number {
    return 128 + constants.signals[this.signal]
  }
}

export type InterruptListener = {
  signal: AbortSignal
  /** Rejects with the abort reason. */
  interrupted: Promise<never>
  /** Removes the listeners, so that the caller can handle signals and uncaught errors itself. */
  releaseSignalHandlers(): void
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Aborts on the first signal or uncaught error, and ignores later ones. */
export function listenForInterrupts(source: NodeJS.Process): InterruptListener {
  const controller = new AbortController()
  let reject = (_: unknown) => {}
  const interrupted = new Promise<never>((_, rejectPromise) => {
    reject = rejectPromise
  })
  // Avoids an unhandled rejection if nothing is awaiting the promise.
  interrupted.catch(() => {})
  const abort = (reason: unknown) => {
    reject(reason)
    controller.abort(reason)
  }
  const interrupt = (signal: NodeJS.Signals) => abort(new InterruptedError(signal))
  for (const signal of signals) source.on(signal, interrupt)
  source.on('uncaughtException', abort).on('unhandledRejection', abort)
  return {
    signal: controller.signal,
    interrupted,
    releaseSignalHandlers() {
      for (const signal of signals) source.off(signal, interrupt)
      source.off('uncaughtException', abort).off('unhandledRejection', abort)
    },
  }
}

/**
 * Runs long synchronous work, during which signal listeners couldn't run. Without any listeners, the operating system
 * ends the process at once. `onExit` cleanups are then skipped, but the reaper still kills child processes.
 */
export async function runKillable<Result>(signal: AbortSignal, work: () => Result): Promise<Result> {
  // Removing the listeners would discard a signal that is already queued.
  await setTimeout(1)
  signal.throwIfAborted()
  const removed = signals.flatMap((name) => process.listeners(name).map((listener) => ({ name, listener })))
  for (const { name, listener } of removed) process.off(name, listener)
  try {
    return work()
  } finally {
    for (const { name, listener } of removed) process.on(name, listener)
  }
}
