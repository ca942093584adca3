import { EventEmitter } from 'node:events'
import { allTasks } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import type { TaskSections } from '../../course/track/task-sections.ts'
import type { Report } from '../../grading/grade/report.ts'
import type { TrackEntry } from '../text/track-text.ts'
import { errorSentence } from './error-sentence.ts'
import { startSearch } from './explore/search.ts'
import { chooseHint, isHintRevealed, isSpoiler } from './hints/state.ts'
import { keymapOf } from './keys/current-keymap.ts'
import { bindingFor, type Intent, type KeyBinding, type KeyName, whyDisabled } from './keys/keymap.ts'
import { createRaceLoader } from './lww/loader.ts'
import { type AppAction, reduce } from './reduce.ts'
import { createGrading } from './run/grading.ts'
import { isAnimating, isShrinking } from './run/reduce.ts'
import type { LastGradingResult, TuiServices } from './services.ts'
import { type AppState, initialState, type TerminalSize } from './state.ts'
import { distance, type Stride } from './stride.ts'
import { showStudy } from './study/loader.ts'
import { createFollowing } from './task/following.ts'
import { lineToEdit } from './task/keys.ts'
import { createWatching } from './task/watching.ts'
import { createTicker } from './ticker.ts'
import { selectedEntry } from './track/state.ts'

/** Why the screens are left: for good, or while an editor has the terminal. */
export type Leaving = { kind: 'quit'; exitCode: number } | { kind: 'edit'; file: string; line?: number }

/** One sitting at the screens: it holds their state, turns keys into changes, and asks the services for the rest. */
export type TuiSession = {
  readonly state: AppState
  /** `input` marks a change that the user is waiting for. Scroll positions live in the views, which measure the text. */
  readonly events: EventEmitter<{ change: []; input: []; scroll: [Stride] }>
  readonly lastReport: Report | undefined
  previewTask(task: Task): TaskSections | undefined
  /** Grades the open task, canceling any grading in progress. */
  grade(): void
  press(key: KeyName): void
  /** Takes text where text is typed; nowhere does it stand for keys. */
  paste(text: string): void
  resize(size: TerminalSize): void
  /** Puts a sentence in the line above the keys. */
  say(text: string): void
  /** Stops all that goes on; resolves when the grading has let go, or soon anyway. */
  close(): Promise<void>
}

export function createSession(
  services: TuiServices,
  given: {
    size: TerminalSize
    isScreenReader: boolean
    only?: LastGradingResult | undefined
    onLeave: (leaving: Leaving) => void
  },
): TuiSession {
  const { onLeave } = given
  const events: TuiSession['events'] = new EventEmitter()
  let state = initialState(
    {
      size: given.size,
      noEditor: services.noEditor,
      isScreenReader: given.isScreenReader,
      baseFolder: services.base,
    },
    services.track.subtracks,
    [],
  )
  let cancelSearch: (() => void) | undefined
  const ticker = createTicker(services.clock, (now) => dispatch({ kind: 'tick', now }))
  const dispatch = (...actions: AppAction[]) => {
    for (const action of actions) state = reduce(state, action)
    ticker.keep((isAnimating(state.run) || state.lww?.shownSince !== undefined) && !state.isScreenReader)
    events.emit('change')
    void loadRace()
    if (state.screen !== 'explore') cancelSearch?.()
  }
  const say = (text: string) => dispatch({ kind: 'notice', text })
  const grading = createGrading(services, { dispatch, state: () => state, onFinish: refresh })
  const loadRace = createRaceLoader(services, { dispatch, state: () => state })
  const following = createFollowing(services, { dispatch, state: () => state, recorded: refresh })
  const watching = createWatching(services, () => state.task && grading.start(state.task.task))
  if (given.only) state = reduce({ ...state, screen: 'run' }, { kind: 'result', result: given.only, at: 0 })
  else state = initialState(state, services.track.subtracks, attempt(entries) ?? [])

  /** Lets a service fail without taking the screen with it. */
  function attempt<Result>(run: () => Result): Result | undefined {
    try {
      return run()
    } catch (error) {
      say(errorSentence(error))
      return undefined
    }
  }

  function entries(): TrackEntry[] {
    return allTasks(services.track).map((task) => {
      const { status, stars } = services.progressOf(task)
      return { task, status, stars }
    })
  }

  function refresh(): void {
    const task = state.task?.task
    attempt(() => dispatch({ kind: 'progress', entries: entries(), task: task && services.progressOf(task) }))
  }

  function open(task: Task): void {
    attempt(() =>
      dispatch({
        kind: 'open',
        task: {
          task,
          file: services.fileOf(task),
          text: services.textOf(task),
          hints: services.hintsOf(task),
          progress: services.progressOf(task),
          isDetailed: false,
          watching: false,
        },
      }),
    )
    following.open()
    attempt(services.prepare)
  }

  function back(): void {
    if (state.screen === 'run') {
      if (grading.stop()) say(gradingStopped)
    } else if (state.screen === 'task' && watching.stop()) say(watchingEnded)
    dispatch({ kind: 'back' })
    // Somebody may have graded in another window meanwhile.
    if (state.screen === 'track') refresh()
  }

  /** Which of two events came first, in the run that is looked at, or else in the last one. */
  function askOrder(): void {
    const shown = state.run?.viewer?.network.trace
    attempt(() => {
      const trace = shown ?? services.lastRun()
      if (trace === undefined) say(noRunYet)
      else dispatch({ kind: 'order', trace })
    })
  }

  function nextTask(): void {
    const tasks = allTasks(services.track)
    const next = tasks[tasks.findIndex(({ number }) => number === state.task?.task.number) + 1]
    if (next === undefined) {
      say(noNextTask)
      return
    }
    watching.stop()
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
      Promise.resolve(services.recordHint(task.task, hintLevel)).catch((error) => say(errorSentence(error))),
    )
    dispatch({ kind: 'progress', entries: track.entries, task: progress })
  }

  function edit(): void {
    const line = lineToEdit(state)
    if (state.task !== undefined) onLeave({ kind: 'edit', file: state.task.file, ...(line && { line }) })
  }

  function toggleWatch(file: string): void {
    const now = attempt(() => watching.toggle(file))
    if (now === undefined) return
    dispatch(
      { kind: 'watching', on: now === 'on' },
      { kind: 'notice', text: now === 'on' ? watchingOn : watchingOff },
    )
  }

  function act(intent: Intent) {
    switch (intent.kind) {
      case 'select':
        return dispatch({ kind: 'select', by: distance(intent.by, pageRows) })
      case 'scroll':
        return void events.emit('scroll', intent.by)
      case 'open': {
        const entry = selectedEntry(state.track)
        return entry && open(entry.task)
      }
      case 'study-select':
        return dispatch({
          kind: 'study-select',
          by: distance(intent.by, pageRows),
        })
      case 'lww-play':
        return dispatch({ kind: 'lww-play', now: services.clock.now() })
      case 'study':
        return void showStudy(services, { dispatch, state: () => state })
      case 'read-about':
        return void showStudy(services, { dispatch, state: () => state }, intent.shelf)
      case 'order':
        return askOrder()
      case 'solution':
        return attempt(
          () =>
            state.task &&
            dispatch({
              kind: 'run-overlay',
              overlay: { kind: 'solution', sources: services.solutionOf(state.task.task) },
            }),
        )
      case 'next-task':
        return nextTask()
      case 'study-task':
        return dispatch({ kind: 'study-task', task: state.track.selected })
      case 'grade':
        return state.task && grading.start(state.task.task)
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
        return state.task && toggleWatch(state.task.file)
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
      return grading.lastReport && following.latest(grading.lastReport)
    },
    previewTask: (task) => attempt(() => services.textOf(task)),
    grade: () => act({ kind: 'grade' }),
    press(key) {
      events.emit('input')
      if (key === 'ctrl-c') return onLeave({ kind: 'quit', exitCode: interrupted })
      if (isShrinking(state.run)) grading.stopShrinking()
      const keymap = keymapOf(state)
      const binding = bindingFor(keymap, key)
      if (state.notice !== '') dispatch({ kind: 'notice', text: '' })
      if (binding !== undefined) {
        const why = whyDisabled(binding, state)
        return why === undefined ? act(intentOf(binding, key)) : say(why)
      }
      const character = key === 'space' ? ' ' : key
      if ([...character].length === 1 && keymap.typed !== undefined) act(keymap.typed(character))
    },
    paste(text) {
      events.emit('input')
      for (const character of text.replace(/\p{Cc}/gu, '')) {
        const intent = keymapOf(state).typed?.(character)
        if (intent === undefined) return say(notTyped)
        act(intent)
      }
    },
    resize: (size) => dispatch({ kind: 'resize', size }),
    say,
    async close() {
      watching.stop()
      following.stop()
      ticker.keep(false)
      cancelSearch?.()
      await grading.close()
    },
  }
}

function intentOf({ intent }: KeyBinding, key: KeyName): Intent {
  return typeof intent === 'function' ? intent(key) : intent
}

/** What a shell reports for a program that Ctrl-C ended. */
export const interrupted = 130

/** How far Page Up and Page Down move a list's selection. */
const pageRows = 10

const noNextTask = 'That was the last task.'
const noRunYet = 'This asks about a run of yours, and there is none yet: grade a program first.'
const notTyped = 'Pasted text does nothing here.'
const gradingStopped = 'Grading stopped.'
const watchingOn = 'Watching: your program is graded whenever its file changes.'
const watchingOff = 'No longer watching.'
const watchingEnded = 'No longer watching the task you left.'
