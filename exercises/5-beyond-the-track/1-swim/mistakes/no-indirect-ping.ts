import { formatTime, type Mistake } from '#checks'
import { findFirstSuspicion } from '../checks/accuracy.ts'

export const noIndirectPing: Mistake = {
  slug: 'no-indirect-ping',
  title: 'No indirect ping',
  cause:
    'The node assumes that a peer has failed after one unanswered ping, although the fault may be in the link between them.',
  fix: "If a node doesn't ack within 300 ms, ask three peers to ping it. Suspect the node if none of them gets an ack.",
  evidence(run) {
    const { suspicion, lost: ping } = findFirstSuspicion(run) ?? {}
    const lost = ping?.event
    if (suspicion === undefined || lost === undefined || suspicion.at + 1000 > run.trace.end.at)
      return undefined
    const sends = run.index.serverMessages
      .map(({ event }) => event)
      .filter(({ src, at }) => src === suspicion.observer && lost.at <= at && at < suspicion.at + 1000)
      .filter(({ cause }) => run.trace.events[cause ?? -1]?.kind !== 'deliver')
    const areAllPeriodicPings = sends.every(
      ({ body, at }, index) =>
        body.type === lost.body.type && (index === 0 || at - (sends[index - 1]?.at ?? 0) > 900),
    )
    if (!areAllPeriodicPings) return undefined
    return `The broken link dropped ${suspicion.observer}'s "${lost.body.type}" to ${suspicion.member} at ${formatTime(lost.at)}. At ${formatTime(suspicion.at)}, ${suspicion.observer} stopped listing it as alive without asking any other node.`
  },
}
