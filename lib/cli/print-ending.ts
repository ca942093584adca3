import type { Workspace } from '../course/workspace/workspace.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import { renderEnding } from '../ui/text/course/ending-text.ts'
import type { CliContext } from './context.ts'
import { loadEnding } from './load-ending.ts'
import { openSandbox } from './open-sandbox.ts'

export async function printEnding(
  workspace: Workspace,
  context: CliContext,
  sandbox: ProgramRunner = openSandbox(context),
): Promise<void> {
  const ending = await loadEnding(workspace, sandbox)
  context.signal.throwIfAborted()
  context.print('', ...renderEnding(ending, context.style))
}
