/** The lines that something writes to the console, which is all that the library for completion does. */
export function captureConsoleLog(work: () => void): string[] {
  const { console } = globalThis
  const lines: string[] = []
  globalThis.console = { ...console, log: (text: string) => lines.push(text) }
  try {
    work()
  } finally {
    globalThis.console = console
  }
  return lines
}
