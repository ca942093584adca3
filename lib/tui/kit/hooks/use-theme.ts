import { createContext, useContext } from 'react'
import { type Paint, paintPlain } from '../../../render/format/paint.ts'
import { type Symbols, unicodeSymbols } from '../../../render/format/symbols.ts'

/** Colors and glyphs. With a width added, it's the `RenderOptions` of the plot and text renderers. */
export type Theme = { paint: Paint; symbols: Symbols }

export const ThemeContext = createContext<Theme>({ paint: paintPlain, symbols: unicodeSymbols })

export const useTheme = () => useContext(ThemeContext)
