import type { SourceOutline } from '../../runtime/program/code-recording.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSourceLine } from '../pictures/explanation/code.ts'

export type ProgramListing = { text: string; outline: SourceOutline | undefined }

/** One of our example programs without its comments, which name the bug. Those comments all run to the end of a line. */
export function renderListing({ text, outline }: ProgramListing, style: RenderOptions): string[] {
  return text.split('\n').flatMap((line, index) => {
    const tokens = outline?.tokens[index + 1] ?? []
    const code = line.slice(0, tokens.find(({ kind }) => kind === 'comment')?.from).trimEnd()
    if (code === '') return []
    return renderSourceLine({ line: index + 1, text: code, tokens }, style)
  })
}
