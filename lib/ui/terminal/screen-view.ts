import type { MarkdownRenderer } from '../text/markdown.ts'
import type { Paint } from '../text/paint.ts'
import type { Symbols } from '../text/symbols.ts'
import type { Remember } from './cache.ts'

/** What a screen looks like at one moment: lines that fit. */
export type ScreenView = {
  title: string
  /** What stands at the right end of the title line. */
  aside: string
  body: string[]
  /** What is read out instead of the body, where that differs. */
  isScreenReader?: string[]
  /** The line above the keys, when no notice is there. */
  info: string
}

/** What screens are drawn with. */
export type ScreenContext = {
  paint: Paint
  symbols: Symbols
  /** Loaded in the background; undefined until it is there. */
  render: MarkdownRenderer | undefined
  /** The folder that paths are shown relative to. */
  base: string
  /** Whether a screen reader reads the screens out: then nothing moves by itself. */
  isScreenReader: boolean
  remember: Remember
}
