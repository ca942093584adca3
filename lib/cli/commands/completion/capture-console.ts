/** Returns the lines that `callback` logs. The completion library can only write its results to the console. */
export function captureConsoleLog(callback: () => void): string[] {
  const { console } = globalThis
  const lines: string[] = []
  globalThis.console = { ...console, log: (text: string) => lines.push(text) }
  try {
    callback()
  } finally {
    globalThis.console = console
  }
  return lines
}
