import { formatAllOf, type Mistake } from '#checks'
import { findHeartbeats, parseTable } from '../checks/heartbeats.ts'
import { checkUpdateInterval } from '../checks/phi.ts'

export const ownEntryOnly: Mistake = {
  slug: 'own-entry-only',
  title: "Peers' entries are not relayed",
  cause:
    "The node sends its heartbeat but doesn't relay those of its peers. As the cluster grows, updates become less frequent and φ rises more slowly.",
  fix: 'Gossip the whole heartbeat table, including the entries that you learned from peers.',
  evidence(run) {
    if (run.trace.plan.scenario !== 'calm' || checkUpdateInterval(run).kind !== 'fails') return undefined
    const sent = findHeartbeats(run)
    if (sent.length === 0 || sent.some(({ src, body }) => Object.keys(parseTable(body) ?? {}).join() !== src))
      return undefined
    return `In ${formatAllOf(sent.length, 'table')}, the only entry was the sender's.`
  },
}
