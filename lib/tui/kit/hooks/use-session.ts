import { createContext, useEffect, useState } from 'react'
import type { Task } from '../../../course/track/task.ts'
import type { TaskSections } from '../../../course/track/task-sections.ts'
import type { AppState } from '../store/state.ts'
import type { AppStore } from '../store/store.ts'

/** The part of the session that views use. */
export type SessionView = {
  readonly state: AppState
  events: AppStore['events']
  /** Ink is unmounted while the editor runs, so views leave their scroll positions here until the next key or grading. */
  savedScroll: Map<string, number>
  previewTask(task: Task): TaskSections | undefined
}

export const SessionContext = createContext<SessionView | undefined>(undefined)

/** Animation and grading progress share the main thread with the checks, so they get a low frame rate. */
const backgroundFrameMs = 100

/** The session's state, including grading progress. Keys that arrive together cause one render. */
export function useSessionState(session: SessionView): AppState {
  const [state, setState] = useState(session.state)
  useEffect(() => {
    let timer: NodeJS.Timeout | undefined
    const flush = () => {
      timer = undefined
      setState(session.state)
    }
    const onChange = () => {
      timer ??= setTimeout(flush, backgroundFrameMs)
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
  }, [session])
  return state
}
