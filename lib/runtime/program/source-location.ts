import { readFile } from 'node:fs/promises'
import path from 'node:path'

/** `line` and `column` are 1-based. */
export type SourceLocation = { file: string; line: number; column: number; name?: string }

/** "gossip (program.ts:12:5)" */
export function formatFrame(frame: SourceLocation): string {
  return frame.name ? `${frame.name} (${formatLocation(frame)})` : formatLocation(frame)
}

/** "program.ts:12:5" */
export function formatLocation(location: SourceLocation): string {
  return `${path.basename(location.file)}:${location.line}:${location.column}`
}

/** Returns undefined if the file is no longer readable. */
export async function readCodeFrame({ file, line, column }: SourceLocation): Promise<string | undefined> {
  const { formatCodeFrame } = await import('./code-frame.ts')
  const source = await readFile(file, 'utf8').catch(() => undefined)
  return source === undefined ? undefined : formatCodeFrame(source, line, column)
}
