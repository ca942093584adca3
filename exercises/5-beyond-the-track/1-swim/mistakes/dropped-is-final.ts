import { formatTime, getMemberHistory, type Mistake } from '#checks'
import { crashOf, denialOf, says } from '../checks/history.ts'

export const droppedIsFinal: Mistake = {
  slug: 'dropped-is-final',
  title: 'A dropped node can never return',
  cause: 'News of a dropped node is ignored, even with a higher incarnation.',
  fix: 'Compare incarnations first: a higher one wins, also against "dropped".',
  /** A node that had dropped it got the higher number, and no node that had dropped it ever took it back. */
  evidence(run) {
    const crash = crashOf(run)
    if (crash === undefined) return undefined
    const { node } = crash
    const beliefs = getMemberHistory(run, node)
    const drops = beliefs.filter(({ state, observer }) => state === 'dropped' && observer !== node)
    if (drops.some((drop) => beliefs.some(({ observer, at }) => observer === drop.observer && at > drop.at)))
      return undefined
    for (const drop of drops) {
      const denial = denialOf(run, node, drop.incarnation)
      if (denial === undefined || denial.state !== 'alive' || denial.at < drop.at) continue
      const heard = run.index.serverMessages.find(
        ({ event: { src, dest, at, body } }) =>
          src === node && dest === drop.observer && at >= denial.at && says(body, node, denial.incarnation),
      )?.deliveries[0]
      if (heard !== undefined)
        return `${drop.observer} dropped ${node} with incarnation ${drop.incarnation}. ${node} came back and told it ${denial.incarnation} at ${formatTime(heard.at)}, and ${drop.observer} still left it out.`
    }
    return undefined
  },
}
