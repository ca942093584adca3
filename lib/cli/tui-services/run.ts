import { type AppOptions, runApp } from '../../tui/app/run-app.ts'
import type { TuiServices } from '../../tui/kit/store/services.ts'
import type { CliContext } from '../process/context.ts'

/** Hands the process's terminal to the UI, and resolves to the UI's exit code. */
export function runTerminalUi(
  services: TuiServices,
  { env, signal, openingNotice, releaseSignalHandlers }: CliContext,
  options: Partial<Pick<AppOptions, 'gossip' | 'inline' | 'only' | 'playground' | 'table' | 'task'>>,
): Promise<number> {
  const { stdin, stdout, stderr } = process
  signal.throwIfAborted()
  const exitCode = runApp(services, {
    stdin,
    stdout,
    stderr,
    env,
    signals: process,
    inline: false,
    notice: openingNotice,
    ...options,
  })
  // The UI handles signals itself, because it must restore the terminal first. It has to be listening by now, because
  // Node.js discards a queued signal when its last listener is removed.
  releaseSignalHandlers()
  return exitCode
}
