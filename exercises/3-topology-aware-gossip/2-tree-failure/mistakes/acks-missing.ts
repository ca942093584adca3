import type { Run } from '../../../../lib/check/run.ts'
import { count, show, time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { broadcastWorkload as workload } from '../../../../lib/scenario/broadcast.ts'
import { treeTalkOf } from '../checks/ack-waits.ts'

export const acksMissing: Mistake = {
  slug: 'acks-missing',
  title: 'Nobody acknowledges anything',
  cause:
    'A value that comes from a node is stored and sent on, and no "broadcast_ack" goes back. Every neighbour then looks dead to the one before it.',
  fix: 'When a value comes from a node, send { type: "broadcast_ack", message } to src: at once, or when all behind you have answered. A client gets "broadcast_ok" and nothing else.',
  instead: ['timeout-never-fires', 'resends-forever'],
  /** Values came along the tree, and in the whole run no node sent a `broadcast_ack`. */
  evidence(run) {
    if (hasAcks(run)) return undefined
    const came = treeTalkOf(run, workload).waits.filter(({ arrival }) => arrival !== undefined)
    const [first] = came
    if (first?.arrival === undefined) return undefined
    return `${first.neighbour} got ${show(first.value)} from ${first.node} at ${time(first.arrival.at)} and sent no "broadcast_ack" back. ${count(came.length, 'value')} came along the tree to some node, and none was acknowledged in the whole run.`
  },
  isRefutedBy: hasAcks,
}

function hasAcks({ facts }: Run): boolean {
  return facts.serverMessages.some(({ event }) => event.body.type === 'broadcast_ack')
}
