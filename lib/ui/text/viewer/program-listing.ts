import type { SourceOutline, SyntaxToken } from '../../../runtime/program/code-recording.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { renderSourceLine } from './source-line.ts'

export type ProgramListing = { text: string; outline: SourceOutline | undefined }

/** One of our example programs without its comments, which name the bug. Those comments all run to the end of a line. */
export function renderListing({ text, outline }: ProgramListing, style: RenderOptions): string[] {
  return text.split('\n').flatMap((line, index) => {
    const tokens = outline?.tokens[index + 1] ?? []
    const code = line.slice(0, tokens.find(({ kind }) => kind === 'comment')?.from).trimEnd()
    if (code === '') return []
    return renderPlainLine(index + 1, code, tokens, 2, style)
  })
}

/** A whole program, with syntax colors if it has an outline. */
export function renderProgram({ text, outline }: ProgramListing, style: RenderOptions): string[] {
  const lines = text.trimEnd().split('\n')
  return lines.flatMap((line, index) =>
    renderPlainLine(index + 1, line, outline?.tokens[index + 1] ?? [], 3, style),
  )
}

function renderPlainLine(
  number: number,
  text: string,
  tokens: SyntaxToken[],
  numberWidth: number,
  style: RenderOptions,
): string[] {
  const line = { number, text, tokens, count: 0, isActive: true, isCursor: false, skipped: [], notes: [] }
  return renderSourceLine(line, { number: numberWidth, count: 0 }, style)
}
