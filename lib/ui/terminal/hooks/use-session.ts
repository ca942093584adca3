import { createContext, useEffect, useState } from 'react'
import type { TuiSession } from '../session.ts'
import type { AppState } from '../state/app.ts'

export const SessionContext = createContext<TuiSession | undefined>(undefined)

/** Animation and grading progress share the main thread with the checks, so they get a low frame rate. */
const backgroundFrameMs = 100

/** The session's state, including grading progress. Keys that arrive together cause one render. */
export function useSessionState(session: TuiSession): AppState {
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
