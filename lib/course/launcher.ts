// Source text and saved data always spell commands as "npx workbench …". That works only in a clone or under a local
// install, so text is rewritten for display, before it's wrapped.

export const defaultLauncher = 'npx workbench'

let launcher = defaultLauncher

/** Sets the shell words that start the workbench on this machine. Called once, at startup. */
export function setLauncher(command: string): void {
  launcher = command
}

/** Rewrites the suggested commands in `text` so that they run where the user is. */
export function localizeCommands(text: string): string {
  return text.replaceAll(defaultLauncher, () => launcher)
}

/** For output that must be identical on every machine. `render` must be synchronous. */
export function withDefaultLauncher<T>(render: () => T): T {
  const previous = launcher
  launcher = defaultLauncher
  try {
    return render()
  } finally {
    launcher = previous
  }
}
