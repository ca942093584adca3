import { beliefsAbout } from '../../../../lib/check/membership.ts'
import { time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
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
    const beliefs = beliefsAbout(run, node)
    const drops = beliefs.filter(({ state, holder }) => state === 'dropped' && holder !== node)
    if (drops.some((drop) => beliefs.some(({ holder, at }) => holder === drop.holder && at > drop.at)))
      return undefined
    for (const drop of drops) {
      const denial = denialOf(run, node, drop.incarnation)
      if (denial === undefined || denial.state !== 'alive' || denial.at < drop.at) continue
      const heard = run.facts.serverMessages.find(
        ({ event: { src, dest, at, body } }) =>
          src === node && dest === drop.holder && at >= denial.at && says(body, node, denial.incarnation),
      )?.deliveries[0]
      if (heard !== undefined)
        return `${drop.holder} dropped ${node} with incarnation ${drop.incarnation}. ${node} came back and told it ${denial.incarnation} at ${time(heard.at)}, and ${drop.holder} still left it out.`
    }
    return undefined
  },
}
