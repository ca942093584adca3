import { paintPlain } from '../../lib/render/format/paint.ts'
import type { RenderOptions } from '../../lib/render/format/render-options.ts'
import { unicodeSymbols } from '../../lib/render/format/symbols.ts'

export function plainStyle(width: number): RenderOptions {
  return { width, paint: paintPlain, symbols: unicodeSymbols }
}
