import type { SourceOutline } from '../../../runtime/program/code-recording.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { renderSourceLine } from './source-line.ts'

export type ProgramListing = { text: string; outline: SourceOutline | undefined }

/** One of our example programs without its comments, which name the bug. Those comments all run to the end of a line. */
export function renderListing({ text, outline }: ProgramListing, style: RenderOptions): string[] {
  return text.split('\n').flatMap((line, index) => {
    const tokens = outline?.tokens[index + 1] ?? []
    const code = line.slice(0, tokens.find(({ kind }) => kind === 'comment')?.from).trimEnd()
    if (code === '') return []
    const annotated = {
      number: index + 1,
      text: code,
      tokens,
      count: 0,
      isActive: true,
      isCursor: false,
      skipped: [],
      notes: [],
    }
    return renderSourceLine(annotated, { number: 2, count: 0 }, style)
  })
}
