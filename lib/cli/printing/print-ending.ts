import type { Workspace } from '../../course/workspace/workspace.ts'
import { formatOwnProgress } from '../../render/pictures/comparison/own-comparison.ts'
import { renderEnding } from '../../render/print/ending-text.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { CliContext } from '../process/context.ts'
import { loadEnding } from '../programs/load-ending.ts'
import { openSandbox } from '../programs/open-sandbox.ts'
import { createStatusLine } from './status-line.ts'

export async function printEnding(
  workspace: Workspace,
  context: CliContext,
  sandbox: ProgramRunner = openSandbox(context),
): Promise<void> {
  const showStatus = createStatusLine(context)
  const ending = await loadEnding(workspace, sandbox, {
    onProgress: (progress) => showStatus(formatOwnProgress(progress)),
  }).finally(() => showStatus(''))
  context.signal.throwIfAborted()
  context.print('', ...renderEnding(ending, context.style))
}
