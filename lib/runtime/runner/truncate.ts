// Limits on strings that a program puts in the trace, so that it can't exhaust the parent's memory.
const maxLogLineLength = 10_000
export const maxErrorLength = 2_000
const maxStackLength = 20_000

/** A playground run keeps many more lines than a graded run, so it shortens them once their total length is large. */
export function getMaxLogLineLength(loggedLength: number): number {
  return loggedLength < 20_000_000 ? maxLogLineLength : 200
}

export function truncateText(text: string, maxLength: number): string {
  const { length } = text
  return length <= maxLength ? text : `${copyString(text.slice(0, maxLength))}… (${length} characters)`
}

/** Keeps the end, because the frames follow the message. */
export function truncateStack(stack: string): string {
  return stack.length <= maxStackLength ? stack : copyString(stack.slice(-maxStackLength))
}

/** In V8, a slice keeps the whole original string alive. */
function copyString(slice: string): string {
  return Buffer.from(slice, 'utf16le').toString('utf16le')
}
