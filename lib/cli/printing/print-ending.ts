import type { Workspace } from '../../course/workspace/workspace.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { renderEnding } from '../../ui/text/ending-text.ts'
import type { CliContext } from '../process/context.ts'
import { loadEnding } from '../programs/load-ending.ts'
import { openSandbox } from '../programs/open-sandbox.ts'

export async function printEnding(
  workspace: Workspace,
  context: CliContext,
  sandbox: ProgramRunner = openSandbox(context),
): Promise<void> {
  const ending = await loadEnding(workspace, sandbox)
  context.signal.throwIfAborted()
  context.print('', ...renderEnding(ending, context.style))
}
