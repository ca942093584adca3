import { EventEmitter } from 'node:events'
import type { Task } from '../../course/track/task.ts'
import type { SessionView } from '../kit/hooks/use-session.ts'
import type { KeyName } from '../kit/keys/key-table.ts'
import { findBinding, type Intent, type KeyBinding } from '../kit/keys/keymap.ts'
import { createOpener } from '../kit/store/open.ts'
import type { PlaygroundSetup } from '../kit/store/playground-services.ts'
import { type AppAction, reduce } from '../kit/store/reduce.ts'
import type { TuiServices } from '../kit/store/services.ts'
import { type AppState, getScreen, type TerminalSize } from '../kit/store/state.ts'
import { type AppStore, formatError, type StoreEffect } from '../kit/store/store.ts'
import { playSlot, showPlayground } from '../screens/playground/reduce.ts'
import { createGrading } from '../screens/result/effects.ts'
import { createSaveEffects } from '../screens/result/grade-on-save.ts'
import { resultSlot, showsRun } from '../screens/result/state.ts'
import { showsGrading } from '../screens/run/preview.ts'
import { isShrinking, restoreRun, startTableRun } from '../screens/run/reduce.ts'
import { getRun, runSlot, sendToRun } from '../screens/run/slot.ts'
import type { LastGradingResult, PlayedTable } from '../screens/run/state.ts'
import { loadEntries, refreshProgress } from '../screens/task/effects.ts'
import { loadSavedResult } from '../screens/task/saved-result.ts'
import { taskSlot } from '../screens/task/state.ts'
import { openTrack, trackSlot } from '../screens/track/state.ts'
import { getKeymap, openScreen, screens } from './screens.ts'

/** Asks the app to release the terminal, either to quit or to run the editor. */
export type LeaveRequest =
  | { kind: 'quit'; exitCode: number }
  | { kind: 'edit'; file: string; line?: number | undefined }

export type TuiSession = ReturnType<typeof createSession>

type SessionOptions = Pick<AppState, 'size' | 'isScreenReader'> & {
  /** Opens this standalone result instead of the track. */
  only?: LastGradingResult | undefined
  /** Opens this task on top of the track. */
  task?: Task | undefined
  /** Plays this run instead of opening the track. */
  table?: PlayedTable | undefined
  /** Opens this playground instead of the track. */
  playground?: PlaygroundSetup | undefined
  onLeave: (request: LeaveRequest) => void
  /** Called on Ctrl-Z. */
  onSuspend?: () => void
}

/** Owns the UI state, maps keys to actions, and runs their side effects. */
export function createSession(
  services: TuiServices,
  { size, isScreenReader, only, task, table, playground, onLeave, onSuspend }: SessionOptions,
) {
  const { editorError, base: baseFolder } = services
  const events: SessionView['events'] = new EventEmitter()
  const savedScroll = new Map<string, number>()
  let state: AppState = { stack: [], closed: {}, notice: '', size, isScreenReader, editorError, baseFolder }
  let isClosed = false
  const dispatch = (...actions: AppAction[]) => {
    if (isClosed) return
    for (const action of actions) state = reduce(state, action)
    events.emit('change')
    if (state.stack.length === 0) return
    for (const effect of effects) effect.sync()
  }
  const notify = (text: string) => dispatch({ kind: 'notice', text })
  const store: AppStore = {
    services,
    dispatch,
    notify,
    tryOrNotify,
    events,
    getState: () => state,
    open: (notice, load) => opener.open(notice, load),
  }
  const grading = createGrading(store)
  const opener = createOpener(store)
  const effects: StoreEffect[] = [
    opener,
    ...createSaveEffects(store, grading),
    ...screens.flatMap((screen) => screen.effects ?? []).flatMap((create) => create(store)),
  ]
  const unwatchRecord = services.watchRecord(() => {
    const countAttempts = () => taskSlot.find(state)?.progress.attempts
    const knownAttempts = countAttempts()
    refreshProgress(store)
    // This session's own attempt is already counted, and a large result takes long enough to load to delay a key.
    if (countAttempts() !== knownAttempts && tryOrNotify(() => loadSavedResult(store)))
      notify('Your program was graded in another terminal.')
  })
  if (only) dispatch(runSlot.push({ run: restoreRun(only, 0), title: `Test of ${only.report.task}` }))
  else if (table) dispatch(runSlot.push({ run: startTableRun(table), title: table.title }))
  else if (playground) dispatch(showPlayground(playground, state))
  else
    dispatch(
      trackSlot.push(openTrack(services.track.subtracks, tryOrNotify(() => loadEntries(services)) ?? [])),
    )
  if (task) tryOrNotify(() => handleIntent({ kind: 'open-task', task }))

  function tryOrNotify<Result>(run: () => Result): Result | undefined {
    try {
      return run()
    } catch (error) {
      notify(formatError(error))
      return undefined
    }
  }

  function back() {
    const screen = getScreen(state)
    if (state.stack.length === 1) return onLeave({ kind: 'quit', exitCode: 0 })
    const isDebriefing = getRun(state)?.stage === 'debriefing'
    const hasStopped = showsRun(state) && grading.stop()
    if (hasStopped) notify(isDebriefing ? 'Passed. The debrief was skipped.' : 'Grading stopped.')
    dispatch({ kind: 'pop' }, ...(resultSlot.is(screen) ? [taskSlot.set({ staysOnPage: true })] : []))
    // A task may have been graded in another terminal.
    if (hasStopped || taskSlot.is(screen)) refreshProgress(store)
  }

  function handleIntent(intent: Intent): unknown {
    if ('apply' in intent) return dispatch(intent)
    if ('perform' in intent) return intent.perform(store)
    switch (intent.kind) {
      case 'scroll':
        return events.emit('scroll', intent)
      case 'back':
        return back()
      case 'quit':
        return onLeave({ kind: 'quit', exitCode: 0 })
      case 'run-action':
        // The action is about the result that the list covered, so no effect may replace that result first.
        state = reduce(state, { kind: 'pop' })
        trigger(intent.binding, 'enter')
        return dispatch()
      case 'edit-task':
        handleIntent({ kind: 'open-task', task: intent.task })
        return press('e')
      case 'edit':
        dispatch(playSlot.send({ kind: 'play-clock', isPlaying: false }))
        return onLeave(intent)
      case 'grade':
        savedScroll.clear()
        return grading.start(intent.task)
      case 'example':
        return grading.startExample(intent.mistake)
      case 'resize':
      case 'notice':
      case 'pop':
        return dispatch(intent)
      default:
        return openScreen(intent, store)
    }
  }

  function trigger({ intent }: KeyBinding, key: KeyName): void {
    tryOrNotify(() => handleIntent(typeof intent === 'function' ? intent(key) : intent))
  }

  function press(key: KeyName): unknown {
    savedScroll.clear()
    events.emit('input')
    if (key === 'ctrl-c') return onLeave({ kind: 'quit', exitCode: sigintExitCode })
    if (key === 'ctrl-z') return onSuspend?.()
    const run = getRun(state)
    if (isShrinking(run)) grading.stopShrinking()
    const keymap = getKeymap(state)
    const binding = findBinding(keymap, key)
    // Keys act on the result, so the preview has to uncover it.
    if (run?.viewer && showsRun(state) && showsGrading(run)) dispatch(sendToRun({ kind: 'skip-preview' }))
    if (state.notice !== '') notify('')
    if (binding !== undefined) return trigger(binding, key)
    const character = key === 'space' ? ' ' : key
    if ([...character].length === 1 && keymap.typed !== undefined) handleIntent(keymap.typed(character))
  }

  return {
    get state() {
      return state
    },
    events,
    savedScroll,
    /** The newest report for the task last graded here, even if another terminal has graded it since. */
    get lastReport() {
      const report = grading.lastReport
      return report && (tryOrNotify(() => services.lastResult({ number: report.task }))?.report ?? report)
    },
    previewTask: (task: Task) => tryOrNotify(() => services.readTask(task)),
    press,
    /** Types into the focused text field. Pasted text never triggers key bindings. */
    paste(text: string) {
      events.emit('input')
      for (const character of text.replace(/\p{Cc}/gu, '')) {
        const intent = getKeymap(state).typed?.(character)
        if (intent === undefined) return notify('Pasted text does nothing here.')
        handleIntent(intent)
      }
    },
    resize: (newSize: TerminalSize) => dispatch({ kind: 'resize', size: newSize }),
    notify,
    async close() {
      isClosed = true
      unwatchRecord()
      for (const effect of effects) effect.close?.()
      await grading.close()
    },
  }
}

export const sigintExitCode = 130
