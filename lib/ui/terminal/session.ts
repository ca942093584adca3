import { EventEmitter } from 'node:events'
import { allTasks } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import type { TrackEntry } from '../text/course/track-text.ts'
import { createChallengeDriver } from './effects/challenge.ts'
import { createEndingLoader } from './effects/ending.ts'
import { createGrading } from './effects/grading.ts'
import { revealHint, showHint } from './effects/hints.ts'
import { createRaceLoader } from './effects/lww.ts'
import { createPlayDriver } from './effects/play.ts'
import { loadCode } from './effects/run-code.ts'
import { loadSavedResult } from './effects/saved-result.ts'
import type { TuiServices } from './effects/services.ts'
import { formatError } from './effects/store.ts'
import { createComparisonLoader, showStudy } from './effects/study.ts'
import { acceptStartingPoint, loadProblem, refreshStartingPoint } from './effects/task.ts'
import type { SessionView } from './hooks/use-session.ts'
import { listActions } from './keys/actions.ts'
import { getKeymap, getScreenKeymap } from './keys/current-keymap.ts'
import type { KeyName } from './keys/key-table.ts'
import { findBinding, getDisabledReason, type Intent, type KeyBinding } from './keys/keymap.ts'
import { type AppState, initialState, type TerminalSize } from './state/app.ts'
import { getErrorLine, type PlaygroundSetup } from './state/play.ts'
import { type AppAction, reduce } from './state/reduce.ts'
import { getDebrief, getReport, isProblemRun, type LastGradingResult } from './state/run.ts'
import { getCodeLine } from './state/run-code.ts'
import { isAnimating, isShrinking } from './state/run-reduce.ts'
import { getOpenItem } from './state/study-open.ts'
import { getSelectedEntry } from './state/track.ts'

/** Asks the app to release the terminal, either to quit or to run the editor. */
export type LeaveRequest = { kind: 'quit'; exitCode: number } | { kind: 'edit'; file: string; line?: number }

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
  const events: SessionView['events'] = new EventEmitter()
  const savedScroll = new Map<string, number>()
  const environment = { size, isScreenReader, editorError: services.editorError, baseFolder: services.base }
  let state = initialState(environment, services.track.subtracks, [])
  let unwatch: (() => void) | undefined
  let stopTicking: (() => void) | undefined
  const dispatch = (...actions: AppAction[]) => {
    for (const action of actions) state = reduce(state, action)
    const isCovered = state.isHelpOpen || state.actionList !== undefined
    setTicking(
      (isAnimating(state.run) || state.lww?.shownSince !== undefined) && !isScreenReader && !isCovered,
    )
    if (actions.some(({ kind }) => kind === 'grade')) savedScroll.clear()
    events.emit('change')
    playDriver.sync()
    challenges.sync()
    void loadRace()
    void loadCode(services, store)
    void comparisons.sync()
    void ending.sync()
  }
  const notify = (text: string) => dispatch({ kind: 'notice', text })
  const store = { dispatch, notify, getState: () => state }
  const grade = () => state.task && !state.play && grading.start(state.task.task)
  const grading = createGrading(services, store, refreshProgress)
  const loadRace = createRaceLoader(services, store)
  const comparisons = createComparisonLoader(services, store)
  const ending = createEndingLoader(services, store)
  const playDriver = createPlayDriver(services, store, () => events.emit('input'))
  const challenges = createChallengeDriver(services, store, refreshProgress)
  const unwatchRecord = services.watchRecord(() => {
    const knownAttempts = state.task?.progress.attempts
    refreshProgress()
    // This session's own attempt is already counted, and a large result takes long enough to load to delay a key.
    if (state.task?.progress.attempts !== knownAttempts && attempt(() => loadSavedResult(services, store)))
      notify('Your program was graded in another terminal.')
  })
  if (only) state = reduce({ ...state, screen: 'run' }, { kind: 'result', result: only, at: 0 })
  else if (playground) dispatch({ kind: 'playground-open', setup: playground })
  else state = initialState(environment, services.track.subtracks, attempt(loadEntries) ?? [])

  /** Shows a service's error as a notice instead of crashing the UI. */
  function attempt<Result>(run: () => Result): Result | undefined {
    try {
      return run()
    } catch (error) {
      notify(formatError(error))
      return undefined
    }
  }

  /** Ticks only while something on screen moves, so that an idle screen renders no frames. */
  function setTicking(on: boolean): void {
    if (on)
      stopTicking ??= services.clock.every(tickMs, () =>
        dispatch({ kind: 'tick', now: services.clock.now() }),
      )
    else {
      stopTicking?.()
      stopTicking = undefined
    }
  }

  function loadEntries(): TrackEntry[] {
    return allTasks(services.track).map((task) => ({ task, ...services.getProgress(task) }))
  }

  function refreshProgress(): void {
    const task = state.task?.task
    attempt(() =>
      dispatch({ kind: 'progress', entries: loadEntries(), task: task && services.getProgress(task) }),
    )
    attempt(() => refreshStartingPoint(services, store))
  }

  function open(task: Task): void {
    attempt(() => {
      const content = {
        file: services.getFile(task),
        text: services.readTask(task),
        hints: services.readHints(task),
      }
      const progress = services.getProgress(task)
      const page = progress.attempts === 0 ? 'Problem' : 'Goal'
      dispatch({ kind: 'open', task: { task, ...content, progress, page, watching: false } })
    })
    attempt(() => loadSavedResult(services, store))
    attempt(() => refreshStartingPoint(services, store))
    void loadProblem(services, store)
  }

  function openSelectedTask(): void {
    const entry = getSelectedEntry(state.track)
    if (entry) open(entry.task)
  }

  function back() {
    const wasProblem = isProblemRun(state.run)
    const isDebriefing = state.run?.stage === 'debriefing'
    if (state.screen === 'run' && grading.stop()) {
      notify(isDebriefing ? 'Passed. The debrief was skipped.' : 'Grading stopped.')
      refreshProgress()
    }
    if (state.screen === 'task' && unwatch) handleIntent({ kind: 'watch' })
    dispatch({ kind: 'back' })
    // A task may have been graded in another terminal.
    if (state.screen === 'track') refreshProgress()
    if (wasProblem) attempt(() => loadSavedResult(services, store))
  }

  function openNextTask() {
    const next = allTasks(services.track).find(({ number }) => number === getDebrief(state.run)?.next?.number)
    if (next === undefined) return
    setWatching(false)
    grading.stop()
    open(next)
    dispatch({ kind: 'track-select-task', task: next.number })
  }

  function edit() {
    const { play } = state
    if (play?.ownFile) {
      dispatch({ kind: 'play-clock', isPlaying: false })
      return onLeave({ kind: 'edit', file: play.ownFile, ...getErrorLine(play) })
    }
    if (state.screen === 'track') openSelectedTask()
    const line = getReport(state.run)?.line
    if (state.task !== undefined)
      onLeave({ kind: 'edit', file: state.task.file, ...(line && { line }), ...getCodeLine(state) })
  }

  function setWatching(on: boolean): void {
    unwatch?.()
    unwatch = on ? attempt(() => state.task && services.watch(state.task.file, grade)) : undefined
    dispatch({ kind: 'watching', on: unwatch !== undefined })
  }

  function handleIntent(intent: Intent): unknown {
    switch (intent.kind) {
      case 'scroll':
        return void events.emit('scroll', intent)
      case 'open':
        return openSelectedTask()
      case 'lww-play':
        return dispatch({ kind: 'lww-play', now: services.clock.now() })
      case 'study':
        return void showStudy(services, store)
      case 'read-about':
        return void showStudy(services, store, intent.tab)
      case 'solution': {
        const sources = attempt(() => state.task && services.revealSolution(state.task.task))
        return sources && dispatch({ kind: 'run-overlay', overlay: { kind: 'solution', sources } })
      }
      case 'next-task':
        return openNextTask()
      case 'example': {
        const item = getOpenItem(state)
        return item && 'program' in item && grading.start(item.task, item)
      }
      case 'grade':
        return grade()
      case 'compare':
        return void showStudy(services, store, 'comparisons')
      case 'playground':
        return void playDriver.open()
      case 'challenge':
        return void challenges.open()
      case 'playground-save':
        return void playDriver.save()
      case 'run-action': {
        const action = listActions(getScreenKeymap(state), state)[state.actionList?.index ?? 0]
        dispatch({ kind: 'actions', list: undefined })
        return action && trigger(action, 'enter')
      }
      case 'hint':
        return showHint(services, store)
      case 'hint-reveal':
        return revealHint(services, store)
      case 'edit':
        return edit()
      case 'start-from':
        return attempt(() => acceptStartingPoint(services, store))
      case 'watch':
        notify(unwatch ? 'Watch mode is off.' : 'Watch mode is on. Every save grades your program.')
        return setWatching(!unwatch)
      case 'back':
        return back()
      case 'quit':
        return onLeave({ kind: 'quit', exitCode: 0 })
      default:
        return dispatch(intent)
    }
  }

  function trigger(binding: KeyBinding, key: KeyName): unknown {
    const reason = getDisabledReason(binding, state)
    if (reason !== undefined) return notify(reason)
    return handleIntent(typeof binding.intent === 'function' ? binding.intent(key) : binding.intent)
  }

  function press(key: KeyName) {
    savedScroll.clear()
    events.emit('input')
    if (key === 'ctrl-c') return onLeave({ kind: 'quit', exitCode: sigintExitCode })
    if (key === 'ctrl-z') return onSuspend?.()
    if (isShrinking(state.run)) grading.stopShrinking()
    const keymap = getKeymap(state)
    const binding = findBinding(keymap, key)
    // Keys act on the result, so the preview has to uncover it.
    if (state.run?.preview) dispatch({ kind: 'skip-preview' })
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
    grade,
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
      unwatch?.()
      unwatchRecord()
      setTicking(false)
      comparisons.close()
      ending.close()
      playDriver.close()
      challenges.close()
      await grading.close()
    },
  }
}

export const sigintExitCode = 130
const tickMs = 66
