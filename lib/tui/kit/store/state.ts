/** An open screen. The rest of its state is read and changed through its slot (see `createSlot`). */
export type ScreenState = { kind: string }

export type AppState = {
  /** The open screens. The last one is on display, and going back closes it. */
  stack: ScreenState[]
  /** The last closed screen of each kind. It's read only to reopen a screen as the learner left it. */
  closed: { [kind: string]: ScreenState }
  /** Shown above the footer until the next key press. */
  notice: string
  size: TerminalSize
  /** Explains why no editor is available, if none is. */
  editorError: string | undefined
  canCheckRaces: boolean
  /** Screen-reader mode disables animation. */
  isScreenReader: boolean
  /** Paths are shown relative to this folder. */
  baseFolder: string
}

export type TerminalSize = { columns: number; rows: number }

export const getScreen = ({ stack }: AppState) => stack.at(-1) as ScreenState

/** The state without its top screen, which is what the help and the action list describe. */
export const uncover = (state: AppState): AppState => ({ ...state, stack: state.stack.slice(0, -1) })
