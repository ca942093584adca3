import type { Paint } from './paint.ts'
import type { Symbols } from './symbols.ts'

/** Lines fit in `width` columns, except for commands and URLs, which stay unbroken so they can be copied. */
export type RenderOptions = {
  width: number
  paint: Paint
  symbols: Symbols
  /** Set by the interactive UI, which offers key bindings instead of commands. */
  hideCommandHints?: boolean
  /** Shows the stub's functions whole, instead of on one line each. */
  unfoldsCode?: boolean | undefined
}

export type Canvas = RenderOptions & { height: number }
