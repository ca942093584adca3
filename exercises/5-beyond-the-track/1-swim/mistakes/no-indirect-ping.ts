import { formatTime, type Mistake } from '#checks'
import { firstDoubt } from '../checks/accuracy.ts'

export const noIndirectPing: Mistake = {
  slug: 'no-indirect-ping',
  title: 'Nobody is asked for a second opinion',
  cause: "One unanswered ping is taken for a failed node, when it's only the link that failed.",
  fix: 'After 300 ms without an answer, ask three others to ping that node. Suspect it only if none of them gets through.',
  /** From the lost ping to a second after the verdict, the node's timers sent nothing but a ping a round. */
  evidence(run) {
    const { doubt, lost } = firstDoubt(run) ?? {}
    if (doubt === undefined || lost === undefined || doubt.at + 1000 > run.trace.end.at) return undefined
    const sends = run.index.serverMessages
      .map(({ event }) => event)
      .filter(({ src, at }) => src === doubt.observer && lost.at <= at && at < doubt.at + 1000)
      .filter(({ cause }) => run.trace.events[cause ?? -1]?.kind !== 'deliver')
    const areRounds = sends.every(
      ({ body, at }, index) =>
        body.type === lost.body.type && (index === 0 || at - (sends[index - 1]?.at ?? 0) > 900),
    )
    if (!areRounds) return undefined
    return `${doubt.observer}'s "${lost.body.type}" to ${doubt.member} at ${formatTime(lost.at)} was lost on the one cut link. By ${formatTime(doubt.at)} it no longer listed ${doubt.member} as alive, and had asked nobody else.`
  },
}
