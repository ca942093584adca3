import type { RenderOptions } from './render-options.ts'

export type HelpRow = { label: string; text: string }

/** The status glyphs that the screens share. Diagrams have their own legends. */
export function listStatusGlyphs({ paint, symbols }: Omit<RenderOptions, 'width'>): HelpRow[] {
  return [
    { label: `${paint('good', symbols.passed)} ${paint('bad', symbols.failed)}`, text: 'Passed, failed' },
    {
      label: paint('gold', `${symbols.star} ${symbols.noStar}`),
      text: 'Optional check: star earned, not earned',
    },
    { label: `${symbols.empty} ${symbols.skipped}`, text: 'Not graded yet, skipped' },
  ]
}
