import { Writable } from 'node:stream'
import { runCommandLine } from '../../../lib/cli/command-line.ts'
import { createContext } from '../../../lib/cli/context.ts'
import { failureOf } from '../../../lib/cli/failure.ts'
import { Output } from '../../../lib/cli/output.ts'
import { version } from '../../../package.json'
import type { Ended } from '../workbench.ts'

/** What lib/cli/main.ts does, without a process of its own. */
export async function run(argv: string[], cwd: string, env: NodeJS.ProcessEnv): Promise<Ended> {
  const ended: Ended = { code: null, stdout: '', stderr: '' }
  const output = (name: 'stdout' | 'stderr') =>
    new Output(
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
      result: output('stdout'),
      messages: output('stderr'),
      interruption: { signal: new AbortController().signal, raised: new Promise(() => {}), handOver() {} },
      atEnd: (cleanUp) => cleanUps.unshift(cleanUp),
    },
  )
  try {
    ended.code = await runCommandLine(argv, version, context)
  } catch (error) {
    const { exitCode, message } = failureOf(error, { version, argv })
    context.say(message)
    ended.code = exitCode
  }
  for (const cleanUp of cleanUps) cleanUp()
  return ended
}
