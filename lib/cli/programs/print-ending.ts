import type { Workspace } from '../../course/workspace/workspace.ts'
import { formatOwnProgress } from '../../render/pictures/comparison/own-comparison.ts'
import { renderEnding } from '../../render/print/ending-text.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { withStatus } from '../printing/with-status.ts'
import type { CliContext } from '../process/context.ts'
import { loadEnding } from './load-ending.ts'
import { openSandbox } from './open-sandbox.ts'

export async function printEnding(
  workspace: Workspace,
  context: CliContext,
  sandbox: ProgramRunner = openSandbox(context),
): Promise<void> {
  const ending = await withStatus(
    context,
    { activity: 'running', status: formatOwnProgress(undefined) },
    (showStatus) =>
      loadEnding(workspace, sandbox, { onProgress: (progress) => showStatus(formatOwnProgress(progress)) }),
  )
  context.signal.throwIfAborted()
  context.print('', ...renderEnding(ending, context.style))
}
