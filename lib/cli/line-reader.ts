import { createInterface } from 'node:readline'
import type { CliContext } from './context.ts'

/** The next line that somebody types, without case and spaces around it; undefined after q, and at the end of input. */
export function createLineReader(context: Pick<CliContext, 'onExit'>): () => Promise<string | undefined> {
  // Without line editing of its own, Ctrl-C stays what it is everywhere else.
  const input = createInterface({ input: process.stdin, terminal: false })
  context.onExit(() => input.close())
  const lines = input[Symbol.asyncIterator]()
  return async () => {
    const { done, value = '' } = await lines.next()
    const line = String(value).trim().toLowerCase()
    if (!done && line !== 'q') return line
    input.close()
    return undefined
  }
}
