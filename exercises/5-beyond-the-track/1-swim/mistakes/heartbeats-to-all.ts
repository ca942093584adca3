import { cite, formatTime, type Mistake } from '#checks'
import { findFirstSuspicion } from '../checks/accuracy.ts'
import { getTimerSends } from '../checks/history.ts'

export const heartbeatsToAll: Mistake = {
  slug: 'heartbeats-to-all',
  title: 'All-to-all heartbeats',
  cause: 'Each node contacts every peer in every round, so its load grows with the cluster.',
  fix: 'Have each node ping one random peer per second. On average, every node is then pinged once a second.',
  *evidence(run, finding) {
    const { suspicion, lost } = findFirstSuspicion(run) ?? {}
    // Only these failures follow from the design: the load, and misjudging a peer behind a broken link.
    if (finding?.reason !== 'load-too-high' && (lost === undefined || finding?.value === undefined)) return
    const node = finding.steps.at(-1)?.node
    const sends = getTimerSends(run, node).filter(({ at }) => at < (suspicion?.at ?? run.trace.end.at))
    const isToAll = (at: number) =>
      new Set(sends.filter((send) => send.at === at).map(({ dest }) => dest)).size >=
      run.trace.plan.nodes.length - 1
    const first = sends.find(({ at }) => isToAll(at))
    const second = first && sends.find(({ at }) => at > first.at && isToAll(at))
    if (first && second)
      yield cite(
        sends.filter(({ at }) => at === first.at || at === second.at),
        `${node} sent a message to every peer at ${formatTime(first.at)}, and again at ${formatTime(second.at)}.`,
      )
  },
}
