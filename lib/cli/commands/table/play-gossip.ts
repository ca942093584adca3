import { loadTrack } from '../../../course/track/load.ts'
import type { GossipRun } from '../../../demos/fanout/gossip-run.ts'
import type { CliContext } from '../../process/context.ts'
import { runTerminalUi } from '../../tui-services/run.ts'
import { createServices } from '../../tui-services/services.ts'

/** Plays the run in its screen, which needs no workspace. Resolves to the UI's exit code. */
export function playGossip(gossip: GossipRun, context: CliContext): Promise<number> {
  const services = createServices(context, loadTrack(), { folder: context.cwd })
  return runTerminalUi({ ...services, watchRecord: () => () => {} }, context, { gossip })
}
