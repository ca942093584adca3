import { EventEmitter } from 'node:events'
import type { Task } from '../../course/track/task.ts'
import type { GossipRun } from '../../demos/fanout/gossip-run.ts'
import type { SessionView } from '../kit/hooks/use-session.ts'
import { createOpener } from '../kit/store/open.ts'
import type { PlaygroundSetup } from '../kit/store/playground-services.ts'
import { type AppAction, reduce } from '../kit/store/reduce.ts'
import type { TuiServices } from '../kit/store/services.ts'
import type { AppState, TerminalSize } from '../kit/store/state.ts'
import { type AppStore, formatError, type StoreEffect } from '../kit/store/store.ts'
import { openGossip } from '../screens/gossip/state.ts'
import { showPlayground } from '../screens/playground/reduce.ts'
import { createGrading } from '../screens/result/effects.ts'
import { createSaveEffects } from '../screens/result/grade-on-save.ts'
import { restoreRun } from '../screens/run/reduce.ts'
import { runSlot } from '../screens/run/slot.ts'
import type { LastGradingResult } from '../screens/run/state.ts'
import { type TableState, tableSlot } from '../screens/table/state.ts'
import { followProgram, loadEntries, refreshProgress } from '../screens/task/effects.ts'
import { loadSavedResult } from '../screens/task/saved-result.ts'
import { taskSlot } from '../screens/task/state.ts'
import { openTrack, trackSlot } from '../screens/track/state.ts'
import { createInput, type LeaveRequest } from './input.ts'
import { screens } from './screens.ts'

export type TuiSession = ReturnType<typeof createSession>

export type OpeningOptions = {
  /** Shown until the first key. */
  notice?: string | undefined
  /** Opens this standalone result instead of the track. */
  only?: LastGradingResult | undefined
  /** Opens this task on top of the track. */
  task?: Task | undefined
  /** Plays this table instead of opening the track. */
  table?: TableState | undefined
  /** Opens this playground instead of the track. */
  playground?: PlaygroundSetup | undefined
  /** Plays this run of plain gossip instead of opening the track. */
  gossip?: GossipRun | undefined
}

type SessionOptions = OpeningOptions &
  Pick<AppState, 'size' | 'isScreenReader'> & {
    onLeave: (request: LeaveRequest) => void
    /** Called on Ctrl-Z. */
    onSuspend?: () => void
  }

/** Owns the UI state, and connects it to the keyboard and to background work. */
export function createSession(
  services: TuiServices,
  {
    size,
    isScreenReader,
    notice = '',
    only,
    task,
    table,
    playground,
    gossip,
    onLeave,
    onSuspend,
  }: SessionOptions,
) {
  const { editorError, base: baseFolder } = services
  const events: SessionView['events'] = new EventEmitter()
  const unfinishedViews = new Set<symbol>()
  let state: AppState = {
    stack: [],
    closed: {},
    notice,
    size,
    isScreenReader,
    editorError,
    canCheckRaces: services.checkRaces !== undefined,
    baseFolder,
  }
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
  const unwatchRecord = watchOtherTerminals(store)
  const { handleIntent, press, paste } = createInput(store, {
    grading,
    unfinishedViews,
    popWithoutEffects() {
      state = reduce(state, { kind: 'pop' })
    },
    onLeave,
    onSuspend,
  })
  if (only) dispatch(runSlot.push({ run: restoreRun(only), title: `Test of ${only.report.task}` }))
  else if (table) dispatch(tableSlot.push(table))
  else if (playground) dispatch(showPlayground(playground, state))
  else if (gossip) dispatch(openGossip(gossip, state))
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

  return {
    get state() {
      return state
    },
    events,
    unfinishedViews,
    /** The newest report for the task last graded here, even if another terminal has graded it since. */
    get lastReport() {
      const report = grading.lastReport
      const saved = report && tryOrNotify(() => services.lastResult({ number: report.task }))?.report
      return saved?.file === report?.file ? saved : report
    },
    previewTask: (task: Task) => tryOrNotify(() => services.readTask(task)),
    press,
    paste,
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

/** Shows the progress and results that other terminals record, until the returned function is called. */
function watchOtherTerminals(store: AppStore): () => void {
  const { services, getState, notify, tryOrNotify } = store
  return services.watchRecord(() => {
    if (followProgram(store)) return notify('You switched to this program in another terminal.')
    const countAttempts = () => taskSlot.find(getState())?.progress.attempts
    const knownAttempts = countAttempts()
    refreshProgress(store)
    // This session's own attempt is already counted, and a large result takes long enough to load to delay a key.
    if (countAttempts() !== knownAttempts && tryOrNotify(() => loadSavedResult(store)))
      notify('Your program was graded in another terminal.')
  })
}
