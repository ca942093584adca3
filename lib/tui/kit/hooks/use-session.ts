import { createContext, useEffect, useState } from 'react'
import type { Task } from '../../../course/track/task.ts'
import type { TaskSections } from '../../../course/track/task-sections.ts'
import type { AppState } from '../store/state.ts'
import type { AppStore } from '../store/store.ts'

/** The part of the session that views use. */
export type SessionView = {
  readonly state: AppState
  events: AppStore['events']
  /** The views that continue below the window. */
  unfinishedViews: Set<symbol>
  previewTask(task: Task): TaskSections | undefined
}

export const SessionContext = createContext<SessionView | undefined>(undefined)

/** The session's state. Keys that arrive together cause one render, and other changes wait for `getFrameMs`. */
export function useSessionState(session: SessionView, getFrameMs: (state: AppState) => number): AppState {
  const [state, setState] = useState(session.state)
  useEffect(() => {
    let timer: NodeJS.Timeout | undefined
    const flush = () => {
      timer = undefined
      setState(session.state)
    }
    const onChange = () => {
      timer ??= setTimeout(flush, getFrameMs(session.state))
    }
    const onInput = () => {
      clearTimeout(timer)
      timer = setTimeout(flush)
    }
    session.events.on('change', onChange).on('input', onInput)
    flush()
    return () => {
      clearTimeout(timer)
      session.events.off('change', onChange).off('input', onInput)
    }
  }, [session, getFrameMs])
  return state
}
