import type { StatusReply } from './block-status.ts'
import type { BlockCommand, BlocklistHistory } from './blocklist-history.ts'

/** This long after a command, any work that started before it should have finished. */
export const gracePeriodMs = 500

/** The commands that a node received before a status request. Empty unless it had acked all of them. */
export function findAckedCommands(
  blocklists: BlocklistHistory,
  { node, arrivalId }: StatusReply,
): BlockCommand[] {
  const commands = blocklists.commands(node).filter((command) => command.arrivalId < arrivalId)
  return commands.every(({ ackId }) => ackId < arrivalId) ? commands : []
}
