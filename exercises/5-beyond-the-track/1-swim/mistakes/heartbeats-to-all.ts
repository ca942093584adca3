import { formatTime, formatType, type Mistake } from '#checks'
import { firstDoubt } from '../checks/accuracy.ts'
import { loadIsLow } from '../checks/traffic.ts'

export const heartbeatsToAll: Mistake = {
  slug: 'heartbeats-to-all',
  title: 'Every node checks on every other',
  cause: 'Each node sends to all others in every round, so its load grows with the group.',
  fix: 'Ping one random node a second. Between them, the nodes still cover everybody.',
  supersedes: ['no-indirect-ping', 'returns-with-old-number'],
  /** With no news to tell, one timer sent the same type to all others, more than once. */
  evidence(run) {
    const { plan, events } = run.trace
    if (plan.scenario !== 'calm' || loadIsLow(run).kind !== 'fails' || firstDoubt(run) !== undefined)
      return undefined
    const sends = run.index.serverMessages
      .map(({ event }) => event)
      .filter(({ src, cause }) => src === plan.nodes[0] && events[cause ?? -1]?.kind === 'timer')
    const others = plan.nodes.slice(1)
    const [first, second] = sends.filter(
      ({ dest, at, body }) =>
        dest === others[0] &&
        others.every((other) =>
          sends.some((one) => one.at === at && one.dest === other && one.body.type === body.type),
        ),
    )
    if (first === undefined || second === undefined) return undefined
    return `${first.src} sent ${formatType(first.body.type)} to all ${others.length} others at ${formatTime(first.at)}, and wrote to all again at ${formatTime(second.at)}, though nothing had failed.`
  },
}
