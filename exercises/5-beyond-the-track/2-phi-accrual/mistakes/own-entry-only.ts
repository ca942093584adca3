import { cite, formatAllOf, type Mistake } from '#checks'
import { findHeartbeats, parseTable } from '../checks/heartbeats.ts'

export const ownEntryOnly: Mistake = {
  slug: 'own-entry-only',
  title: "Peers' entries are not relayed",
  cause:
    "The node sends its heartbeat but doesn't relay those of its peers. As the cluster grows, updates become less frequent and φ rises more slowly.",
  fix: 'Gossip the whole heartbeat table, including the entries that you learned from peers.',
  *evidence(run, finding) {
    const sent = findHeartbeats(run)
    const isRelayed = sent.some(({ src, body }) => Object.keys(parseTable(body) ?? {}).join() !== src)
    if (finding?.reason === 'updates-too-rare' && sent.length > 0 && !isRelayed)
      yield cite(sent.slice(-1), `In ${formatAllOf(sent.length, 'table')}, the only entry was the sender's.`)
  },
}
