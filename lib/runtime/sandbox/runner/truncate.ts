// Limits on strings that a program puts in the trace, so that it can't exhaust the parent's memory.
export const maxLogLineLength = 10_000
export const maxErrorLength = 2_000
const maxStackLength = 20_000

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
