import { UserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import type { Workspace } from '../../../course/workspace/workspace.ts'
import type { Repair } from '../../../playground/repair/open-repair.ts'
import { bundleProgram } from '../../../runtime/build/bundle.ts'
import { attackRepair } from '../../../tui/screens/playground/challenge-state.ts'
import { describeTerminalObstacles } from '../../process/terminal-obstacles.ts'
import { runTerminalUi } from '../../tui-services/run.ts'
import { createServices } from '../../tui-services/services.ts'
import type { RepairInvocation } from './command.ts'

/** Opens the challenge on the learner's copy. */
export async function runAttack(repair: Repair, workspace: Workspace, context: RepairInvocation['context']) {
  if (!context.interactive)
    throw new UserError(
      'no-terminal',
      `--attack needs an interactive terminal: ${describeTerminalObstacles(context.terminalObstacles)}`,
    )
  const built = await bundleProgram(repair.file)
  if (built.kind !== 'built')
    throw new UserError('not-built', "Your copy doesn't build. Remove --attack to see the error.")
  const playground = attackRepair(repair, built.bundle)
  return runTerminalUi(createServices(context, loadTrack(), workspace), context, { playground })
}
