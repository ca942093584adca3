import { formatTime, getMemberHistory, type Mistake } from '#checks'
import { findCrash, findRefutation, mentionsPair } from '../checks/history.ts'

export const droppedNodeCannotRejoin: Mistake = {
  slug: 'dropped-is-final',
  title: "A dropped node can't rejoin",
  cause:
    'The node ignores all updates about a dropped peer, even those that carry a higher incarnation number.',
  fix: 'Compare incarnation numbers first. An update with a higher number overrides even a "dropped" entry.',
  evidence(run) {
    const crash = findCrash(run)
    if (crash === undefined) return undefined
    const { node } = crash
    const history = getMemberHistory(run, node)
    const drops = history.filter(({ state, observer }) => state === 'dropped' && observer !== node)
    if (drops.some((drop) => history.some(({ observer, at }) => observer === drop.observer && at > drop.at)))
      return undefined
    for (const drop of drops) {
      const refutation = findRefutation(run, node, drop.incarnation)
      if (refutation === undefined || refutation.state !== 'alive' || refutation.at < drop.at) continue
      const delivery = run.index.serverMessages.find(
        ({ event: { src, dest, at, body } }) =>
          src === node &&
          dest === drop.observer &&
          at >= refutation.at &&
          mentionsPair(body, node, refutation.incarnation),
      )?.deliveries[0]
      if (delivery !== undefined)
        return `${drop.observer} dropped ${node} at incarnation ${drop.incarnation}. It received incarnation ${refutation.incarnation} from the restarted ${node} at ${formatTime(delivery.at)}, but never listed it again.`
    }
    return undefined
  },
}
