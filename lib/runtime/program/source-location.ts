import { readFile } from 'node:fs/promises'
import path from 'node:path'

/** `line` and `column` are 1-based. A Go stack trace has no columns. */
export type SourceLocation = { file: string; line: number; column?: number | undefined; name?: string }

/** "gossip (program.ts:12:5)" */
export function formatFrame(frame: SourceLocation): string {
  return frame.name ? `${frame.name} (${formatLocation(frame)})` : formatLocation(frame)
}

/** "program.ts:12:5". A relative path keeps its last folder, since another Go package's file may have the program's name. */
export function formatLocation({ file, line, column }: SourceLocation): string {
  const name = path.isAbsolute(file)
    ? path.basename(file)
    : file
        .split('/')
        .filter((part) => part !== '..')
        .slice(-2)
        .join('/')
  return `${name}:${line}${column === undefined ? '' : `:${column}`}`
}

/** Returns undefined if the file is no longer readable. */
export async function readCodeFrame({ file, line, column }: SourceLocation): Promise<string | undefined> {
  const { formatCodeFrame } = await import('./code-frame.ts')
  const source = await readFile(file, 'utf8').catch(() => undefined)
  return source === undefined ? undefined : formatCodeFrame(source, line, column)
}
