import type { AppState } from '../state/app.ts'
import type { AppAction } from '../state/reduce.ts'

/** The part of the session that background work, such as grading, uses to update the UI. */
export type AppStore = {
  getState(): AppState
  dispatch(...actions: AppAction[]): void
  notify(text: string): void
}
