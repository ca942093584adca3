import { formatTime, formatValue, pluralize } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import { Forest } from '../checks/graph.ts'
import { findEchoes } from '../checks/network/echoes.ts'
import { findValueForwards } from '../checks/values/forwarded-values.ts'
import { broadcastWorkload } from '../checks/values/set-workload.ts'
import type { Mistake } from './mistake.ts'

export const echoesToSender: Mistake = {
  slug: 'echoes-to-sender',
  title: 'Values are echoed to the sender',
  cause:
    'The node may forward a value to all its tree neighbors, including the one that sent it, or repeat the value in an ack.',
  fix: 'Check that forwarding skips the sender, which is the src of the message that brought the value. If you send acks, make them replies.',
  exampleTask: '1.2',
  /** Detects values that follow a single tree but are also sent back to the node they came from. */
  *evidence(run) {
    const forwards = findValueForwards(run, broadcastWorkload)
    const forest = new Forest()
    if (forwards.some(({ forward: { event } }) => forest.add(event.src, event.dest) !== undefined)) return
    // An echo with a different message type is probably an ack.
    const echoes = findEchoes(run, broadcastWorkload, forwards).filter(
      ({ incoming, outgoing }) => incoming.body.type === outgoing.body.type,
    )
    // A node that never skips the sender echoes about half of its forwards. Occasional echoes have another cause.
    if (4 * echoes.length < forwards.length) return
    for (const { value, arrival, outgoing } of echoes)
      yield cite(
        [arrival, outgoing],
        `${outgoing.src} received ${formatValue(value)} from ${outgoing.dest} at ${formatTime(arrival.at)} ` +
          `and sent it back at ${formatTime(outgoing.at)}. ` +
          `Echoes made up ${echoes.length} of ${pluralize(forwards.length, 'forward')}.`,
      )
  },
}
