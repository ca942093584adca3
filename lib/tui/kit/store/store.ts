import type { EventEmitter } from 'node:events'
import { HarnessFailure } from '../../../common/harness-failure.ts'
import { UserError } from '../../../common/user-error.ts'
import { detectUpdate } from '../../../course/installation/build-guard.ts'
import { localizeCommands } from '../../../course/launcher.ts'
import { sanitize } from '../../../render/format/text.ts'
import type { AppAction } from './reduce.ts'
import type { TuiServices } from './services.ts'
import type { AppState } from './state.ts'

/** The part of the session that background work, such as grading, uses to update the UI. */
export type AppStore = {
  services: TuiServices
  getState(): AppState
  dispatch(...actions: AppAction[]): void
  notify(text: string): void
  /** Shows a service's error as a notice instead of crashing the UI. */
  tryOrNotify<Result>(run: () => Result): Result | undefined
  /** Shows `notice` while a screen loads. See `createOpener`. */
  open(notice: string, load: (signal: AbortSignal) => Promise<AppAction>): Promise<void>
  /** `input` marks a change that the user is waiting for. Scroll positions live in the views, which measure the text. */
  events: EventEmitter<{
    change: []
    input: []
    scroll: [ScrollCommand]
    /** The session's `unfinishedViews` changed. */
    overflow: []
  }>
}

export type ScrollCommand = { kind: 'scroll'; rows?: number; pages?: number }

/** The session calls `sync` after each state change. */
export type StoreEffect = { sync(): void; close?(): void }

/** Expected errors are shown as they are. Anything else is labeled as a bug in the workbench. */
export function formatError(error: unknown): string {
  if (error instanceof UserError || error instanceof HarnessFailure)
    return sanitize(localizeCommands(error.message))
  const update = detectUpdate()
  if (update) return update.message
  return sanitize(`Internal error: ${error instanceof Error ? error.message : String(error)}`)
}

/**
 * Returns a function to call after each state change. It starts `run` when `select` gives a new value, and aborts the
 * signal when that value changes or disappears, so work can't outlast the screen that asked for it.
 */
export function createEffect<Key>(
  select: () => Key | undefined | false,
  run: (key: Key, signal: AbortSignal) => unknown,
) {
  let current: { key: Key; controller: AbortController } | undefined
  function switchTo(key: Key | undefined): void {
    if (key === current?.key) return
    const previous = current
    const next = key === undefined ? undefined : { key, controller: new AbortController() }
    current = next
    previous?.controller.abort()
    if (next) run(next.key, next.controller.signal)
  }
  return { sync: () => switchTo(select() || undefined), close: () => switchTo(undefined) }
}

/** Calls `stop` when the effect ends. */
export function stopOnAbort(signal: AbortSignal, stop: () => void): void {
  signal.addEventListener('abort', stop, { once: true })
}

const defaultTickMs = 66

/** The clock ticks only while something on screen moves, so that an idle screen renders no frames. */
export function tickWhile(
  isMoving: (state: AppState) => boolean,
  send: (tick: { kind: 'tick'; elapsedMs: number }) => AppAction,
  tickMs = defaultTickMs,
) {
  return ({ services: { clock }, dispatch, getState }: AppStore) =>
    createEffect(
      () => !getState().isScreenReader && isMoving(getState()),
      (_, signal) => {
        let lastTickAt = clock.now()
        function tick(): void {
          const elapsedMs = clock.now() - lastTickAt
          lastTickAt += elapsedMs
          dispatch(send({ kind: 'tick', elapsedMs }))
        }
        stopOnAbort(signal, clock.every(tickMs, tick))
      },
    )
}
