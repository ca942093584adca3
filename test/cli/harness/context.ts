import { Writable } from 'node:stream'
import { type CliContext, createContext } from '../../../lib/cli/process/context.ts'
import { OutputStream } from '../../../lib/cli/process/output.ts'

/** A context that collects its output in `output`, and ignores the process's signals. */
export function createCapturingContext(
  cwd: string,
  env: NodeJS.ProcessEnv,
  onExit: CliContext['onExit'],
  signal = new AbortController().signal,
) {
  const output = { stdout: '', stderr: '' }
  const capture = (name: keyof typeof output) =>
    new OutputStream(
      () =>
        new Writable({
          write(text, _, done) {
            output[name] += text
            done()
          },
        }),
    )
  const interruption = {
    signal,
    interrupted: new Promise<never>(() => {}),
    releaseSignalHandlers() {},
  }
  const context = createContext(
    { env, cwd: () => cwd, stdout: process.stdout },
    { out: capture('stdout'), err: capture('stderr'), interruption, onExit },
  )
  return { context, output }
}
