import { constants } from 'node:os'
import { setImmediate } from 'node:timers/promises'
import { runInNewContext } from 'node:vm'

/** The process received SIGINT, SIGTERM or SIGHUP. */
export class InterruptedError extends Error {
  override readonly name = 'Interrupted'
  /** Follows the shell convention, which gives 130 for Ctrl-C. */
  readonly exitCode: number

  constructor(signal: NodeJS.Signals) {
    super(signal)
    this.exitCode = 128 + constants.signals[signal]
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
  const interrupted = new Promise<never>((_, reject) => {
    controller.signal.addEventListener('abort', () => reject(controller.signal.reason))
  })
  // Avoids an unhandled rejection if nothing is awaiting the promise.
  interrupted.catch(() => {})
  const abort = (reason: unknown) => controller.abort(reason)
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
 * Runs long synchronous work, during which signal listeners can't run. Ctrl-C stops it with an `InterruptedError`, and
 * skips its `finally` blocks, so it must have no side effects. Other signals take effect when it returns.
 */
export async function runInterruptible<Result>(signal: AbortSignal, work: () => Result): Promise<Result> {
  // `breakOnSigint` removes the listeners, which would discard a signal that is already queued.
  await handleQueuedSignals(signal)
  try {
    return runInNewContext('work()', { work }, { breakOnSigint: true, displayErrors: false })
  } catch (error) {
    const isSigint = (error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED'
    throw isSigint ? new InterruptedError('SIGINT') : error
  } finally {
    await handleQueuedSignals(signal)
  }
}

async function handleQueuedSignals(signal: AbortSignal): Promise<void> {
  // The first turn of the event loop may end before it polls for signals.
  await setImmediate()
  await setImmediate()
  signal.throwIfAborted()
}
