import { runCommandLine } from '../../../lib/cli/command-line.ts'
import { prepareWorkspace } from '../../../lib/cli/prepare-workspace.ts'
import { toCliFailure } from '../../../lib/cli/process/failure.ts'
import { UserError } from '../../../lib/common/user-error.ts'
import { version } from '../../../package.json'
import type { CommandResult } from '../workbench.ts'
import { createCapturingContext } from './context.ts'

/** An in-process version of lib/cli/main.ts that captures the output. */
export async function run(
  argv: string[],
  cwd: string,
  env: NodeJS.ProcessEnv,
  { signal, preparesWorkspace }: { signal?: AbortSignal; preparesWorkspace?: boolean | undefined } = {},
): Promise<CommandResult> {
  const result: Pick<CommandResult, 'code' | 'errorCode'> = { code: null }
  const cleanUps: (() => void)[] = []
  const { context, output } = createCapturingContext(cwd, env, (cleanUp) => cleanUps.unshift(cleanUp), signal)
  try {
    if (preparesWorkspace) prepareWorkspace(argv[0], context)
    result.code = await runCommandLine(argv, version, context)
  } catch (error) {
    const { exitCode, message } = toCliFailure(error, { version, argv })
    context.notify(message)
    result.code = exitCode
    if (error instanceof UserError) result.errorCode = error.code
  }
  for (const cleanUp of cleanUps) cleanUp()
  return { ...result, ...output }
}
