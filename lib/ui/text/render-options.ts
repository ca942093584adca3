import type { Paint } from './paint.ts'
import type { Symbols } from './symbols.ts'

/** What text is written with. Lines have at most `width` columns; longer are only those that are to be copied whole. */
export type RenderOptions = {
  width: number
  paint: Paint
  symbols: Symbols
  /** Whether the reader has keys for what commands do elsewhere: then none is suggested. */
  hideCommandHints?: boolean
}

/** What a picture is drawn with, in at most `height` lines. */
export type Canvas = RenderOptions & { height: number }
