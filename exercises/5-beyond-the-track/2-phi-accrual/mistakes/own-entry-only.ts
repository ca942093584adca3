import { formatAllOf, type Mistake } from '#checks'
import { heartbeatsOf, tableIn } from '../checks/heartbeats.ts'
import { newsIsPassedOn } from '../checks/phi.ts'

export const ownEntryOnly: Mistake = {
  slug: 'own-entry-only',
  title: 'Nothing is passed on',
  cause:
    'News of a node comes only from that node itself, so the larger the group, the rarer it gets and the slower φ climbs.',
  fix: 'Send the newest entry that you hold of every node, not just your own.',
  evidence(run) {
    if (run.trace.plan.scenario !== 'calm' || newsIsPassedOn(run).kind !== 'fails') return undefined
    const sent = heartbeatsOf(run)
    if (sent.length === 0 || sent.some(({ src, body }) => Object.keys(tableIn(body) ?? {}).join() !== src))
      return undefined
    return `In ${formatAllOf(sent.length, 'table')} the only entry was the sender's.`
  },
}
