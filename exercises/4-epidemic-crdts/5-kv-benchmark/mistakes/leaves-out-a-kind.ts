import type { Mistake, Run } from '#checks'
import { isForward } from '#trace'
import { createSendCounter, detectMiscount, getReports } from '../checks/cost-reports.ts'

export const uncountedMessageType: Mistake = {
  slug: 'leaves-out-a-kind',
  title: 'One message type is not counted',
  cause:
    'The node leaves one message type out of total_gossip_msgs. The total should include standalone acks and update requests, as well as messages that carry data.',
  fix: "Route every node.send and node.rpc call through one function that increments the counter. Don't count replies.",
  evidence(run) {
    const reports = getReports(run).filter(({ reported }) => reported.total_writes !== 0)
    const ratios = new Set(reports.map(({ reported }) => reported.msgs_per_write))
    // A ratio that never varies could be hard-coded instead.
    return ratios.size < 2 ? undefined : detectUncountedType(run)
  },
}

export function detectUncountedType(run: Run): string | undefined {
  // Counting nothing at all is a different mistake.
  if (getReports(run).every(({ reported }) => reported.total_gossip_msgs === 0)) return undefined
  const types = new Set(run.index.serverMessages.filter(isForward).map(({ event }) => event.body.type))
  for (const type of types) {
    const countOthers = createSendCounter(
      run,
      (message) => isForward(message) && message.event.body.type !== type,
    )
    const evidence = detectMiscount(run, 'total_gossip_msgs', countOthers, `omitted "${type}" messages`)
    if (evidence !== undefined) return evidence
  }
  return undefined
}
