import type { AppAction } from './reduce.ts'
import type { AppState } from './state.ts'

/** The part of the session that background work, such as grading, uses to update the UI. */
export type AppStore = {
  getState(): AppState
  dispatch(...actions: AppAction[]): void
  notify(text: string): void
}
