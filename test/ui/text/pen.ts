import { paintPlain } from '../../../lib/ui/text/paint.ts'
import type { RenderOptions } from '../../../lib/ui/text/render-options.ts'
import { unicodeSymbols } from '../../../lib/ui/text/symbols.ts'

/** Without colour. */
export function plainPen(width: number): RenderOptions {
  return { width, paint: paintPlain, symbols: unicodeSymbols }
}
