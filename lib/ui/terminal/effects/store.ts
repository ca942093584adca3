import { HarnessFailure } from '../../../common/harness-failure.ts'
import { UserError } from '../../../common/user-error.ts'
import { localizeCommands } from '../../../course/launcher.ts'
import { sanitize } from '../../format/text.ts'
import type { AppState } from '../state/app.ts'
import type { AppAction } from '../state/reduce.ts'

/** The part of the session that background work, such as grading, uses to update the UI. */
export type AppStore = {
  getState(): AppState
  dispatch(...actions: AppAction[]): void
  notify(text: string): void
}

/** Expected errors are shown as they are. Anything else is labeled as a bug in the workbench. */
export function formatError(error: unknown): string {
  if (error instanceof UserError || error instanceof HarnessFailure)
    return sanitize(localizeCommands(error.message))
  return sanitize(`Internal error: ${error instanceof Error ? error.message : String(error)}`)
}
