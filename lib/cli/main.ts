import { setTimeout as sleep } from 'node:timers/promises'
import { version } from '../../package.json'
import { detectUpdate, requireCurrentBuild } from '../course/installation/build-guard.ts'
import { setLauncher } from '../course/launcher.ts'
import { findPackageRoot } from '../course/track/root.ts'
import { runCommandLine } from './command-line.ts'
import { commands } from './commands.ts'
import { findCommand } from './options/command-names.ts'
import { prepareWorkspace } from './prepare-workspace.ts'
import { createContext } from './process/context.ts'
import { detectLauncher } from './process/detect-launcher.ts'
import { InterruptedError, listenForInterrupts } from './process/interruption.ts'
import { OutputStream } from './process/output.ts'

// Keep static imports to a minimum: they add to the startup time of every command.

/** Runs the CLI. Resolves to the exit code after cleaning up and flushing the output. */
export async function main(argv: string[], entry: string): Promise<number> {
  const interruption = listenForInterrupts(process)
  const stdout = new OutputStream(() => process.stdout)
  const stderr = new OutputStream(() => process.stderr)
  const cleanUps: (() => void)[] = []
  const runCommand = async () => {
    let isFinished = false
    // Work that outlives the command, such as a build, may open a sandbox that would keep the process alive.
    const onExit = (cleanUp: () => void) => (isFinished ? cleanUp() : cleanUps.unshift(cleanUp))
    const context = createContext(process, { out: stdout, err: stderr, interruption, onExit })
    const word = argv.find((arg) => arg !== '--no-color')
    const command = findCommand(commands, word)?.name ?? word
    // The shell hides errors, and slightly old candidates are better than none.
    if (command !== 'complete') requireCurrentBuild(findPackageRoot())
    prepareWorkspace(command, context)
    setLauncher(detectLauncher(entry, context.cwd, context.env))
    const args = command !== undefined ? argv : [context.interactive ? 'start' : '--help']
    try {
      return await Promise.race([runCommandLine(args, version, context), interruption.interrupted])
    } finally {
      isFinished = true
      // Clear any status line or full-screen UI before an error is printed.
      for (const cleanUp of cleanUps) cleanUp()
    }
  }
  let status = await getExitStatus(runCommand(), argv, interruption.signal)
  if (status.message !== undefined) stderr.write(`${status.message}\n`)
  const writeError = await stdout.flush()
  if (writeError !== undefined) {
    const { toWriteFailure } = await import('./process/failure.ts')
    status = toWriteFailure(writeError)
    stderr.write(`${status.message}\n`)
  }
  await stderr.flush()
  // Interrupted work may still be keeping the event loop alive.
  if (interruption.signal.aborted) process.exit(status.exitCode)
  return status.exitCode
}

type ExitStatus = { exitCode: number; message?: string }

async function getExitStatus(
  work: Promise<number>,
  argv: string[],
  signal: AbortSignal,
): Promise<ExitStatus> {
  try {
    return { exitCode: await work }
  } catch (error) {
    // Ctrl-C also kills our child processes, and Node.js may report their exit just before the signal.
    if (!signal.aborted) await sleep(20)
    const cause: unknown = signal.reason ?? error
    if (cause instanceof InterruptedError) return { exitCode: cause.exitCode, message: interruptedMessage }
    const update = detectUpdate()
    if (update) return update
    const { toCliFailure } = await import('./process/failure.ts')
    return toCliFailure(error, { version, argv })
  }
}

const interruptedMessage = 'Interrupted. Previously saved progress is intact.'
