import { EventEmitter } from 'node:events'
import { allTasks } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import type { TrackEntry } from '../../render/print/track-text.ts'
import type { SessionView } from '../kit/hooks/use-session.ts'
import type { KeyName } from '../kit/keys/key-table.ts'
import { findBinding, type Intent, type KeyBinding } from '../kit/keys/keymap.ts'
import { createOpener } from '../kit/store/open.ts'
import { type AppAction, reduce } from '../kit/store/reduce.ts'
import type { TuiServices } from '../kit/store/services.ts'
import {
  type AppState,
  findScreen,
  getRun,
  getScreen,
  openTrack,
  showsRun,
  type TerminalSize,
} from '../kit/store/state.ts'
import { createEffect, formatError, stopOnAbort } from '../kit/store/store.ts'
import { createEndingLoader } from '../screens/ending/effects.ts'
import { createFanoutCalculator } from '../screens/fanout/effects.ts'
import { createRaceLoader } from '../screens/lww/effects.ts'
import {
  createPlayDriver,
  createWinRecorders,
  loadPlayground,
  savePlan,
} from '../screens/playground/effects.ts'
import type { PlaygroundSetup } from '../screens/playground/state.ts'
import { createRepairEffects } from '../screens/repair/effects.ts'
import { createGrading } from '../screens/result/effects.ts'
import { createWhyLoader } from '../screens/run/effects.ts'
import { showsGrading } from '../screens/run/preview.ts'
import { isAnimating, isShrinking, restoreRun } from '../screens/run/reduce.ts'
import type { LastGradingResult } from '../screens/run/state.ts'
import { createStepperLoader } from '../screens/stepper/effects.ts'
import { createComparisonLoader } from '../screens/study/effects.ts'
import { openStudy } from '../screens/study/state.ts'
import { acceptStartingPoint, createProblemLoader, openTask, showHint } from '../screens/task/effects.ts'
import { loadSavedResult } from '../screens/task/saved-result.ts'
import { getKeymap } from './screens.ts'

/** Asks the app to release the terminal, either to quit or to run the editor. */
export type LeaveRequest =
  | { kind: 'quit'; exitCode: number }
  | { kind: 'edit'; file: string; line?: number | undefined }

export type TuiSession = ReturnType<typeof createSession>

type SessionOptions = Pick<AppState, 'size' | 'isScreenReader'> & {
  /** Opens this standalone result instead of the track. */
  only?: LastGradingResult | undefined
  /** Opens this playground instead of the track. */
  playground?: PlaygroundSetup | undefined
  onLeave: (request: LeaveRequest) => void
  /** Called on Ctrl-Z. */
  onSuspend?: () => void
}

/** Owns the UI state, maps keys to actions, and runs their side effects. */
export function createSession(
  services: TuiServices,
  { size, isScreenReader, only, playground, onLeave, onSuspend }: SessionOptions,
) {
  const { clock, editorError, base: baseFolder } = services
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
    void loadRace()
  }
  const notify = (text: string) => dispatch({ kind: 'notice', text })
  const store = { dispatch, notify, getState: () => state }
  const grading = createGrading(services, store, refreshProgress)
  const loadRace = createRaceLoader(services, store)
  const opener = createOpener(store)
  const effects = [
    opener,
    createEffect(isMoving, (_, signal) =>
      stopOnAbort(
        signal,
        clock.every(tickMs, () => dispatch({ kind: 'tick', now: clock.now() })),
      ),
    ),
    createEffect(() => findScreen(state, 'task')?.watching && findScreen(state, 'task')?.file, watch),
    createProblemLoader(services, store),
    createWhyLoader(services, store),
    createStepperLoader(services, store),
    createComparisonLoader(services, store),
    createEndingLoader(services, store),
    createFanoutCalculator(services, store),
    createPlayDriver(services, store, () => events.emit('input')),
    ...createWinRecorders(services, store, refreshProgress),
    ...createRepairEffects(services, store, refreshProgress),
  ]
  const unwatchRecord = services.watchRecord(() => {
    const countAttempts = () => findScreen(state, 'task')?.progress.attempts
    const knownAttempts = countAttempts()
    refreshProgress()
    // This session's own attempt is already counted, and a large result takes long enough to load to delay a key.
    if (countAttempts() !== knownAttempts && attempt(() => loadSavedResult(services, store)))
      notify('Your program was graded in another terminal.')
  })
  if (only) dispatch({ kind: 'push', screen: { kind: 'run', run: restoreRun(only, 0) } })
  else if (playground) dispatch({ kind: 'playground-opened', setup: playground })
  else dispatch({ kind: 'push', screen: openTrack(services.track.subtracks, attempt(loadEntries) ?? []) })

  /** Shows a service's error as a notice instead of crashing the UI. */
  function attempt<Result>(run: () => Result): Result | undefined {
    try {
      return run()
    } catch (error) {
      notify(formatError(error))
      return undefined
    }
  }

  /** The clock ticks only while something on screen moves, so that an idle screen renders no frames. */
  function isMoving(): boolean {
    const screen = getScreen(state)
    if (isScreenReader) return false
    return screen.kind === 'lww'
      ? screen.shownSince !== undefined
      : showsRun(state) && isAnimating(getRun(state))
  }

  function watch(file: string, signal: AbortSignal): void {
    const stop = attempt(() => services.watch(file, gradeSavedFile))
    if (stop) stopOnAbort(signal, stop)
    else dispatch({ kind: 'task-changed', changes: { watching: false } })
  }

  /** Grading would close the playground and lose the learner's plan, or close a repair, which has its own file. */
  function isAwayFromTask(): boolean {
    return state.stack.some(({ kind }) => kind === 'play' || kind === 'repair')
  }

  function gradeSavedFile(): void {
    const task = findScreen(state, 'task')?.task
    if (task && !isAwayFromTask()) handleIntent({ kind: 'grade', task })
  }

  function loadEntries(): TrackEntry[] {
    return allTasks(services.track).map((task) => ({ task, ...services.getProgress(task) }))
  }

  function refreshProgress(): void {
    const task = findScreen(state, 'task')?.task
    attempt(() => {
      dispatch({ kind: 'progress', entries: loadEntries() })
      if (task === undefined) return
      dispatch({ kind: 'task-changed', changes: { progress: services.getProgress(task) } })
      dispatch({ kind: 'task-changed', changes: { startingPoint: services.findStartingPoint(task) } })
    })
  }

  function back() {
    const screen = getScreen(state)
    if (state.stack.length === 1) return onLeave({ kind: 'quit', exitCode: 0 })
    const isDebriefing = getRun(state)?.stage === 'debriefing'
    const hasStopped = showsRun(state) && grading.stop()
    if (hasStopped) notify(isDebriefing ? 'Passed. The debrief was skipped.' : 'Grading stopped.')
    if (screen.kind === 'task' && screen.watching) notify(describeWatching(false))
    dispatch({ kind: 'pop' })
    // The learner took over an attack on their repair, and may have saved a new one.
    if (screen.kind === 'play' && screen.challenge?.isDemo === false) dispatch({ kind: 'repair-check' })
    // A task may have been graded in another terminal.
    if (hasStopped || screen.kind === 'task') refreshProgress()
  }

  function handleIntent(intent: Intent): unknown {
    switch (intent.kind) {
      case 'scroll':
        return events.emit('scroll', intent)
      case 'back':
        return back()
      case 'quit':
        return onLeave({ kind: 'quit', exitCode: 0 })
      case 'run-action':
        dispatch({ kind: 'pop' })
        return trigger(intent.binding, 'enter')
      case 'open-task':
        openTask(intent.task, services, store)
        refreshProgress()
        return loadSavedResult(services, store)
      case 'edit-task':
        handleIntent({ kind: 'open-task', task: intent.task })
        return press('e')
      case 'edit':
        dispatch({ kind: 'play-clock', isPlaying: false })
        return onLeave(intent)
      case 'grade':
        savedScroll.clear()
        return grading.start(intent.task)
      case 'example':
        return grading.start(intent.mistake.task, intent.mistake)
      case 'watch':
        return dispatch(
          { kind: 'notice', text: describeWatching(intent.isOn) },
          { kind: 'task-changed', changes: { watching: intent.isOn } },
        )
      case 'start-from':
        return acceptStartingPoint(intent.task, services, store)
      case 'hint':
        return showHint(intent, services, store)
      case 'solution':
        return dispatch({
          kind: 'push',
          screen: { kind: 'solution', sources: services.revealSolution(intent.task) },
        })
      case 'study':
        return opener.open('Loading the study material.', async () => {
          const last = state.closed.study
          const texts = last?.texts ?? (await services.studyTexts())
          return { kind: 'push', screen: { kind: 'study', ...openStudy(texts, intent, last) } }
        })
      case 'playground':
        return opener.open('', () => loadPlayground(intent, services))
      case 'challenge':
        return opener.open('Looking for a way to break the program...', async (signal) => {
          const { task, slug, ownFile } = intent
          return {
            kind: 'playground-opened',
            setup: await services.playground.loadChallenge(task, { slug, ownFile, signal }),
          }
        })
      case 'challenge-list':
        return opener.open('Loading the challenges.', async () => {
          const challenges = await services.listChallenges()
          const selected = Math.max(
            0,
            challenges.findIndex(({ task }) => task.number === intent.task?.number),
          )
          return { kind: 'reopen', screen: { kind: 'challenges', challenges, selected } }
        })
      case 'repair':
        return opener.open('', async () => {
          const repair = await services.openRepair(intent.task, intent.slug)
          const revision = (findScreen(state, 'repair')?.revision ?? 0) + 1
          return { kind: 'reopen', screen: { kind: 'repair', repair, revision } }
        })
      case 'playground-save':
        return savePlan(intent.play, services, store)
      case 'lww-play':
        return dispatch({ kind: 'lww-play', now: clock.now() })
      default:
        return dispatch(intent)
    }
  }

  function trigger({ intent }: KeyBinding, key: KeyName): void {
    attempt(() => handleIntent(typeof intent === 'function' ? intent(key) : intent))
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
    if (run?.viewer && showsRun(state) && showsGrading(run)) dispatch({ kind: 'skip-preview' })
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
      return report && (attempt(() => services.lastResult({ number: report.task }))?.report ?? report)
    },
    previewTask: (task: Task) => attempt(() => services.readTask(task)),
    /** Call it when the editor exits. */
    finishEditing(isChanged: boolean) {
      if (isAwayFromTask()) return
      if (!isChanged) notify('The file is unchanged. Press g to grade it.')
      // In watch mode, saving the file has already started grading.
      else if (!findScreen(state, 'task')?.watching) gradeSavedFile()
    },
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
      for (const effect of effects) effect.close()
      await grading.close()
    },
  }
}

const describeWatching = (isOn: boolean) =>
  isOn ? 'Watch mode is on. Every save grades your program.' : 'Watch mode is off.'

export const sigintExitCode = 130
const tickMs = 66
