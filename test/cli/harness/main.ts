import { Writable } from 'node:stream'
import { runCommandLine } from '../../../lib/cli/command-line.ts'
import { createContext } from '../../../lib/cli/process/context.ts'
import { toCliFailure } from '../../../lib/cli/process/failure.ts'
import { OutputStream } from '../../../lib/cli/process/output.ts'
import { UserError } from '../../../lib/simulator/protocol/user-error.ts'
import { version } from '../../../package.json'
import type { CommandResult } from '../workbench.ts'

/** An in-process version of lib/cli/main.ts that captures the output. */
export async function run(argv: string[], cwd: string, env: NodeJS.ProcessEnv): Promise<CommandResult> {
  const result: CommandResult = { code: null, stdout: '', stderr: '' }
  const capture = (name: 'stdout' | 'stderr') =>
    new OutputStream(
      () =>
        new Writable({
          write(text, _, done) {
            result[name] += text
            done()
          },
        }),
    )
  const cleanUps: (() => void)[] = []
  const context = createContext(
    { env, cwd: () => cwd, stdout: process.stdout },
    {
      out: capture('stdout'),
      err: capture('stderr'),
      interruption: {
        signal: new AbortController().signal,
        interrupted: new Promise(() => {}),
        releaseSignalHandlers() {},
      },
      onExit: (cleanUp) => cleanUps.unshift(cleanUp),
    },
  )
  try {
    result.code = await runCommandLine(argv, version, context)
  } catch (error) {
    const { exitCode, message } = toCliFailure(error, { version, argv })
    context.notify(message)
    result.code = exitCode
    if (error instanceof UserError) result.errorCode = error.code
  }
  for (const cleanUp of cleanUps) cleanUp()
  return result
}
