import type { Workspace } from '../../../course/workspace/workspace.ts'
import type { GossipRun } from '../../../demos/fanout/gossip-run.ts'
import type { Sandbox } from '../../../runtime/sandbox/sandbox.ts'
import type { LoadedTable, TableRequest } from '../../../tui/kit/store/services.ts'
import { openTable, showTableRun } from '../../../tui/screens/table/state.ts'
import type { CliContext } from '../../process/context.ts'
import { runTerminalUi } from '../../tui-services/run.ts'
import { createScreenServices } from '../../tui-services/services.ts'

type TableHost = { context: CliContext; sandbox: Sandbox; workspace: Workspace | undefined }

/** Plays the run in the table screen, which needs no workspace. Resolves to the UI's exit code. */
export function playTable(
  request: TableRequest,
  loaded: LoadedTable,
  { context, sandbox, workspace }: TableHost,
): Promise<number> {
  const table = showTableRun(openTable(request), loaded)
  return runTerminalUi(createScreenServices(context, workspace, sandbox), context, { table })
}

/** Plays the run in its screen, which needs no workspace. Resolves to the UI's exit code. */
export function playGossip(gossip: GossipRun, context: CliContext): Promise<number> {
  return runTerminalUi(createScreenServices(context), context, { gossip })
}
