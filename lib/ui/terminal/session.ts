import { EventEmitter } from 'node:events'
import { allTasks } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import type { TaskSections } from '../../course/track/task-sections.ts'
import type { Report } from '../../grading/grade/report.ts'
import type { TrackEntry } from '../text/track-text.ts'
import { startSearch } from './explore/search.ts'
import { formatError } from './format-error.ts'
import { chooseHint, isHintRevealed, isSpoiler } from './hints/state.ts'
import { getKeymap } from './keys/current-keymap.ts'
import { findBinding, getDisabledReason, type Intent, type KeyBinding, type KeyName } from './keys/keymap.ts'
import { createRaceLoader } from './lww/loader.ts'
import { type AppAction, reduce } from './reduce.ts'
import { createGrading } from './run/grading.ts'
import { isAnimating, isShrinking } from './run/reduce.ts'
import type { LastGradingResult, TuiServices } from './services.ts'
import { type AppState, initialState, type TerminalSize } from './state.ts'
import { distance, type Stride } from './stride.ts'
import { showStudy } from './study/loader.ts'
import { lineToEdit } from './task/keys.ts'
import { createResultSync } from './task/result-sync.ts'
import { createTicker } from './ticker.ts'
import { selectedEntry } from './track/state.ts'

/** Asks the app to release the terminal, either to quit or to run the editor. */
export type LeaveRequest = { kind: 'quit'; exitCode: number } | { kind: 'edit'; file: string; line?: number }

/** Owns the UI state, maps keys to actions, and runs their side effects. */
export type TuiSession = {
  readonly state: AppState
  /** `input` marks a change that the user is waiting for. Scroll positions live in the views, which measure the text. */
  readonly events: EventEmitter<{ change: []; input: []; scroll: [Stride] }>
  readonly lastReport: Report | undefined
  previewTask(task: Task): TaskSections | undefined
  /** Grades the open task, canceling any grading in progress. */
  grade(): void
  press(key: KeyName): void
  /** Types into the focused text field. Pasted text never triggers key bindings. */
  paste(text: string): void
  resize(size: TerminalSize): void
  /** Shows a notice above the footer until the next key press. */
  notify(text: string): void
  /** Cancels background work, and waits briefly for grading to stop. */
  close(): Promise<void>
}

export function createSession(
  services: TuiServices,
  options: {
    size: TerminalSize
    isScreenReader: boolean
    only?: LastGradingResult | undefined
    onLeave: (request: LeaveRequest) => void
  },
): TuiSession {
  const { onLeave } = options
  const events: TuiSession['events'] = new EventEmitter()
  let state = initialState(
    {
      size: options.size,
      editorError: services.editorError,
      isScreenReader: options.isScreenReader,
      baseFolder: services.base,
    },
    services.track.subtracks,
    [],
  )
  let unwatch: (() => void) | undefined
  let cancelSearch: (() => void) | undefined
  const ticker = createTicker(services.clock, (now) => dispatch({ kind: 'tick', now }))
  const dispatch = (...actions: AppAction[]) => {
    for (const action of actions) state = reduce(state, action)
    ticker.setRunning(
      (isAnimating(state.run) || state.lww?.shownSince !== undefined) && !state.isScreenReader,
    )
    events.emit('change')
    void loadRace()
    if (state.screen !== 'explore') cancelSearch?.()
  }
  const notify = (text: string) => dispatch({ kind: 'notice', text })
  const store = { dispatch, state: () => state }
  const grade = () => state.task && grading.start(state.task.task)
  const grading = createGrading(services, { ...store, onFinish: refreshProgress })
  const loadRace = createRaceLoader(services, store)
  const resultSync = createResultSync(services, { ...store, onRecorded: refreshProgress })
  if (options.only)
    state = reduce({ ...state, screen: 'run' }, { kind: 'result', result: options.only, at: 0 })
  else state = initialState(state, services.track.subtracks, attempt(loadEntries) ?? [])

  /** Shows a service's error as a notice instead of crashing the UI. */
  function attempt<Result>(run: () => Result): Result | undefined {
    try {
      return run()
    } catch (error) {
      notify(formatError(error))
      return undefined
    }
  }

  function loadEntries(): TrackEntry[] {
    return allTasks(services.track).map((task) => {
      const { status, stars } = services.getProgress(task)
      return { task, status, stars }
    })
  }

  function refreshProgress(): void {
    const task = state.task?.task
    attempt(() =>
      dispatch({ kind: 'progress', entries: loadEntries(), task: task && services.getProgress(task) }),
    )
  }

  function open(task: Task): void {
    attempt(() =>
      dispatch({
        kind: 'open',
        task: {
          task,
          file: services.getFile(task),
          text: services.readTask(task),
          hints: services.readHints(task),
          progress: services.getProgress(task),
          isDetailed: false,
          watching: false,
        },
      }),
    )
    resultSync.load()
    attempt(services.prepare)
  }

  function back(): void {
    if (state.screen === 'run' && grading.stop()) notify('Grading stopped.')
    if (state.screen === 'task' && unwatch) handleIntent({ kind: 'watch' })
    dispatch({ kind: 'back' })
    // A task may have been graded in another terminal.
    if (state.screen === 'track') refreshProgress()
  }

  function startOrderQuiz(): void {
    const shown = state.run?.viewer?.network.trace
    attempt(() => {
      const trace = shown ?? services.lastRun()
      if (trace === undefined) notify('The quiz uses your last run. Grade a program first.')
      else dispatch({ kind: 'order', trace })
    })
  }

  function openNextTask(): void {
    const tasks = allTasks(services.track)
    const next = tasks[tasks.findIndex(({ number }) => number === state.task?.task.number) + 1]
    if (next === undefined) {
      notify('That was the last task.')
      return
    }
    setWatching(false)
    grading.stop()
    open(next)
    dispatch({ kind: 'select-task', task: next.number })
  }

  function showHint(): void {
    const hint = chooseHint(state)
    dispatch({ kind: 'hint-select', level: hint?.level })
    if (hint && !isSpoiler(hint)) revealHint()
  }

  function revealHint(): void {
    const { task, track, hintLevel } = state
    if (task === undefined || hintLevel === undefined || isHintRevealed(state)) return
    const progress = { ...task.progress, hints: [...task.progress.hints, hintLevel] }
    attempt(() =>
      Promise.resolve(services.recordHint(task.task, hintLevel)).catch((error) => notify(formatError(error))),
    )
    dispatch({ kind: 'progress', entries: track.entries, task: progress })
  }

  function edit(): void {
    const line = lineToEdit(state)
    if (state.task !== undefined) onLeave({ kind: 'edit', file: state.task.file, ...(line && { line }) })
  }

  function setWatching(on: boolean): void {
    unwatch?.()
    unwatch = on ? attempt(() => state.task && services.watch(state.task.file, grade)) : undefined
    dispatch({ kind: 'watching', on: unwatch !== undefined })
  }

  function handleIntent(intent: Intent) {
    switch (intent.kind) {
      case 'select':
      case 'study-select':
        return dispatch({ kind: intent.kind, by: distance(intent.by, pageRows) })
      case 'scroll':
        return void events.emit('scroll', intent.by)
      case 'open': {
        const entry = selectedEntry(state.track)
        return entry && open(entry.task)
      }
      case 'lww-play':
        return dispatch({ kind: 'lww-play', now: services.clock.now() })
      case 'study':
        return void showStudy(services, store)
      case 'read-about':
        return void showStudy(services, store, intent.tab)
      case 'order':
        return startOrderQuiz()
      case 'solution':
        return attempt(
          () =>
            state.task &&
            dispatch({
              kind: 'run-overlay',
              overlay: { kind: 'solution', sources: services.revealSolution(state.task.task) },
            }),
        )
      case 'next-task':
        return openNextTask()
      case 'study-task':
        return dispatch({ kind: 'study-task', task: state.track.selected })
      case 'grade':
        return grade()
      case 'explore':
        cancelSearch?.()
        cancelSearch = state.task && startSearch(services, state.task.task, dispatch)
        return
      case 'hint':
        return showHint()
      case 'hint-reveal':
        return revealHint()
      case 'edit':
        return edit()
      case 'watch':
        notify(unwatch ? 'Watch mode is off.' : 'Watch mode is on. Every save grades your program.')
        return setWatching(!unwatch)
      case 'back':
        return state.screen === 'task' && state.task?.isDetailed ? dispatch({ kind: 'details' }) : back()
      case 'quit':
        return onLeave({ kind: 'quit', exitCode: 0 })
      default:
        return dispatch(intent)
    }
  }

  return {
    get state() {
      return state
    },
    events,
    get lastReport() {
      return grading.lastReport && resultSync.getLatest(grading.lastReport)
    },
    previewTask: (task) => attempt(() => services.readTask(task)),
    grade,
    press(key) {
      events.emit('input')
      if (key === 'ctrl-c') return onLeave({ kind: 'quit', exitCode: sigintExitCode })
      if (isShrinking(state.run)) grading.stopShrinking()
      const keymap = getKeymap(state)
      const binding = findBinding(keymap, key)
      if (state.notice !== '') dispatch({ kind: 'notice', text: '' })
      if (binding !== undefined) {
        const reason = getDisabledReason(binding, state)
        return reason === undefined ? handleIntent(resolveIntent(binding, key)) : notify(reason)
      }
      const character = key === 'space' ? ' ' : key
      if ([...character].length === 1 && keymap.typed !== undefined) handleIntent(keymap.typed(character))
    },
    paste(text) {
      events.emit('input')
      for (const character of text.replace(/\p{Cc}/gu, '')) {
        const intent = getKeymap(state).typed?.(character)
        if (intent === undefined) return notify('Pasted text does nothing here.')
        handleIntent(intent)
      }
    },
    resize: (size) => dispatch({ kind: 'resize', size }),
    notify,
    async close() {
      unwatch?.()
      resultSync.stop()
      ticker.setRunning(false)
      cancelSearch?.()
      await grading.close()
    },
  }
}

function resolveIntent({ intent }: KeyBinding, key: KeyName): Intent {
  return typeof intent === 'function' ? intent(key) : intent
}

export const sigintExitCode = 130

/** How far Page Up and Page Down move a list's selection. */
const pageRows = 10
