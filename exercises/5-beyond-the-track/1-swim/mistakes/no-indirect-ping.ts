import { cite, formatTime, type Mistake } from '#checks'
import { findFirstSuspicion } from '../checks/accuracy.ts'
import { getTimerSends } from '../checks/history.ts'

export const noIndirectPing: Mistake = {
  slug: 'no-indirect-ping',
  title: 'No indirect ping',
  cause:
    'The node assumes that a peer has failed after one unanswered ping, although the fault may be in the link between them.',
  fix: "If a node doesn't ack within 300 ms, ask three peers to ping it. Suspect the node if none of them gets an ack.",
  *evidence(run, finding) {
    const { suspicion, lost } = findFirstSuspicion(run) ?? {}
    if (!suspicion || !lost || finding?.reason !== 'reachable-member-suspected') return
    const { observer, member, at } = suspicion
    const ping = lost.event
    const sends = getTimerSends(run, observer).filter((send) => ping.at <= send.at && send.at < at + 1000)
    const areAllPeriodicPings = sends.every(
      (send, index) => send.body.type === ping.body.type && send.at - (sends[index - 1]?.at ?? -1000) > 900,
    )
    if (sends[0] === ping && areAllPeriodicPings && at + 1000 <= run.trace.end.at)
      yield cite(
        [ping, suspicion.event],
        `The broken link dropped ${observer}'s "${ping.body.type}" to ${member} at ${formatTime(ping.at)}. At ${formatTime(at)}, ${observer} stopped listing it as alive without asking any other node.`,
      )
  },
}
