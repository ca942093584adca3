import { paintPlain } from '../../../lib/ui/text/paint.ts'
import type { RenderOptions } from '../../../lib/ui/text/render-options.ts'
import { unicodeSymbols } from '../../../lib/ui/text/symbols.ts'

export function plainStyle(width: number): RenderOptions {
  return { width, paint: paintPlain, symbols: unicodeSymbols }
}
