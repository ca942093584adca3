import { createInterface } from 'node:readline'
import type { CliContext } from '../../process/context.ts'

/** Returns a function that reads a trimmed, lowercase line from stdin, or undefined on "q" or end of input. */
export function createLineReader(context: Pick<CliContext, 'onExit'>): () => Promise<string | undefined> {
  // `terminal: false` stops readline from intercepting Ctrl-C.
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
