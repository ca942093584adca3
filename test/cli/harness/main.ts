import { Writable } from 'node:stream'
import { runCommandLine } from '../../../lib/cli/command-line.ts'
import { createContext } from '../../../lib/cli/context.ts'
import { toCliFailure } from '../../../lib/cli/failure.ts'
import { OutputStream } from '../../../lib/cli/output.ts'
import { version } from '../../../package.json'
import type { CommandResult } from '../workbench.ts'

/** What lib/cli/main.ts does, without a process of its own. */
export async function run(argv: string[], cwd: string, env: NodeJS.ProcessEnv): Promise<CommandResult> {
  const ended: CommandResult = { code: null, stdout: '', stderr: '' }
  const output = (name: 'stdout' | 'stderr') =>
    new OutputStream(
      () =>
        new Writable({
          write(text, _, done) {
            ended[name] += text
            done()
          },
        }),
    )
  const cleanUps: (() => void)[] = []
  const context = createContext(
    { env, cwd: () => cwd, stdout: process.stdout },
    {
      out: output('stdout'),
      err: output('stderr'),
      interruption: {
        signal: new AbortController().signal,
        interrupted: new Promise(() => {}),
        releaseSignalHandlers() {},
      },
      onExit: (cleanUp) => cleanUps.unshift(cleanUp),
    },
  )
  try {
    ended.code = await runCommandLine(argv, version, context)
  } catch (error) {
    const { exitCode, message } = toCliFailure(error, { version, argv })
    context.notify(message)
    ended.code = exitCode
  }
  for (const cleanUp of cleanUps) cleanUp()
  return ended
}
