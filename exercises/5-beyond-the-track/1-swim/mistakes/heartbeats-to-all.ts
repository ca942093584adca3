import { formatTime, formatType, type Mistake } from '#checks'
import { findFirstSuspicion } from '../checks/accuracy.ts'
import { checkLoad } from '../checks/traffic.ts'

export const heartbeatsToAll: Mistake = {
  slug: 'heartbeats-to-all',
  title: 'All-to-all heartbeats',
  cause: 'Each node contacts every peer in every round, so its load grows with the cluster.',
  fix: 'Have each node ping one random peer per second. On average, every node is then pinged once a second.',
  supersedes: ['no-indirect-ping', 'returns-with-old-number'],
  evidence(run) {
    const { plan, events } = run.trace
    if (plan.scenario !== 'calm' || checkLoad(run).kind !== 'fails' || findFirstSuspicion(run) !== undefined)
      return undefined
    const sends = run.index.serverMessages
      .map(({ event }) => event)
      .filter(({ src, cause }) => src === plan.nodes[0] && events[cause ?? -1]?.kind === 'timer')
    const peers = plan.nodes.slice(1)
    const [first, second] = sends.filter(
      ({ dest, at, body }) =>
        dest === peers[0] &&
        peers.every((peer) =>
          sends.some((send) => send.at === at && send.dest === peer && send.body.type === body.type),
        ),
    )
    if (first === undefined || second === undefined) return undefined
    return `${first.src} sent ${formatType(first.body.type)} to all ${peers.length} peers at ${formatTime(first.at)} and contacted them all again at ${formatTime(second.at)}, although nothing had failed.`
  },
}
