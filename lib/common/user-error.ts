/**
 * An error that the user can fix. Its message says what happened and what to do. Any other error is reported
 * as a bug in the workbench.
 */
export class UserError extends Error {
  override readonly name = 'UserError'
  /** Stable and in kebab-case, such as "disk-full". */
  readonly code: string
  /** 2 for a usage error, 3 for a valid command that couldn't be completed. */
  readonly exitCode: 2 | 3

  constructor(code: string, message: string, exitCode: 2 | 3 = 2) {
    super(message)
    this.code = code
    this.exitCode = exitCode
  }
}

/** Runs an optional step, and returns undefined if it throws a UserError. Any other error is a bug, so it's rethrown. */
export function ignoreUserError<Result>(action: () => Result): Result | undefined {
  try {
    return action()
  } catch (error) {
    if (error instanceof UserError) return undefined
    throw error
  }
}

/** Runs a step whose failure the caller only reports, and returns its UserError. Any other error is rethrown. */
export function catchUserError(action: () => void): UserError | undefined {
  try {
    action()
    return undefined
  } catch (error) {
    if (error instanceof UserError) return error
    throw error
  }
}
