const ErrorConstructor = Error

export const stackOverflowMessage = 'Maximum call stack size exceeded'

/** Describes any thrown value. Never throws, even if the value's getters do. */
export function describeError(error: unknown): string {
  try {
    if (typeof error === 'object' && error !== null) {
      const { name, message } = error as { name?: unknown; message?: unknown }
      if (typeof message === 'string') return typeof name === 'string' ? `${name}: ${message}` : message
      return 'an object that is not an Error was thrown'
    }
    if (typeof error === 'string') return `the string "${error}" was thrown`
    if (typeof error === 'function') return 'a function was thrown'
    return error === undefined || error === null
      ? `${error} was thrown`
      : `the ${typeof error} ${String(error)} was thrown`
  } catch {
    return 'an unreadable value was thrown'
  }
}

/** The innermost frames of the current stack. A full stack trace would cost more than the rest of a log call. */
export function captureShortStack(): string {
  try {
    const limit = ErrorConstructor.stackTraceLimit
    ErrorConstructor.stackTraceLimit = 12
    const error = new ErrorConstructor()
    ErrorConstructor.stackTraceLimit = limit
    return getStack(error)
  } catch {
    return ''
  }
}

export function getStack(error: unknown): string {
  try {
    const stack = (error as { stack?: unknown } | null | undefined)?.stack
    return typeof stack === 'string' ? stack : ''
  } catch {
    return ''
  }
}
