import { paintPlain } from '../../lib/ui/format/paint.ts'
import type { RenderOptions } from '../../lib/ui/format/render-options.ts'
import { unicodeSymbols } from '../../lib/ui/format/symbols.ts'

export function plainStyle(width: number): RenderOptions {
  return { width, paint: paintPlain, symbols: unicodeSymbols }
}
