import { version } from '../../package.json'
import { runCommandLine } from './command-line.ts'
import { createContext } from './context.ts'
import { InterruptedError, listenForInterrupts } from './interruption.ts'
import { OutputStream } from './output.ts'

// Only what every command needs is imported here, for it is what `workbench --version` has to wait for.

/** Runs the command that the arguments name; resolves to the exit code when all is cleaned up and written. */
export async function main(argv: string[]): Promise<number> {
  const interruption = listenForInterrupts(process)
  const result = new OutputStream(() => process.stdout)
  const messages = new OutputStream(() => process.stderr)
  const cleanUps: (() => void)[] = []
  const command = async () => {
    const atEnd = (cleanUp: () => void) => cleanUps.unshift(cleanUp)
    const context = createContext(process, { out: result, err: messages, interruption, onExit: atEnd })
    const given = argv.some((word) => word !== '--no-color')
    const asked = given ? argv : [context.interactive ? 'start' : '--help']
    try {
      return await Promise.race([runCommandLine(asked, version, context), interruption.interrupted])
    } finally {
      // Before anything is said of how it ended, for there may be a line or a screen to leave first.
      for (const cleanUp of cleanUps) cleanUp()
    }
  }
  let ended = await endOf(command(), argv, interruption.signal)
  if (ended.message !== undefined) messages.write(`${ended.message}\n`)
  const problem = await result.flush()
  if (problem !== undefined) {
    const { toWriteFailure } = await import('./failure.ts')
    ended = toWriteFailure(problem)
    messages.write(`${ended.message}\n`)
  }
  await messages.flush()
  // What was interrupted may still be going on, and nobody waits for it any more.
  if (interruption.signal.aborted) process.exit(ended.exitCode)
  return ended.exitCode
}

type Ended = { exitCode: number; message?: string }

async function endOf(work: Promise<number>, argv: string[], signal: AbortSignal): Promise<Ended> {
  try {
    return { exitCode: await work }
  } catch (error) {
    // Ctrl-C also ends our child processes, and Node.js may report their end just before the signal.
    if (!signal.aborted) await new Promise((resolve) => setTimeout(resolve, 20))
    const cause: unknown = signal.reason ?? error
    if (cause instanceof InterruptedError) return { exitCode: cause.exitCode, message: interrupted }
    const { toCliFailure } = await import('./failure.ts')
    return toCliFailure(error, { version, argv })
  }
}

const interrupted = 'Interrupted. What was recorded before is kept; nothing else was.'
