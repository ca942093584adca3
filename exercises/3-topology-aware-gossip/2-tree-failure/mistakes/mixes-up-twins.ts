import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findUnacked, getTreeTraffic } from '../checks/ack-waits.ts'
import { findCounterReplies } from '../checks/tallies.ts'

export const pendingKeyCollision: Mistake = {
  slug: 'mixes-up-twins',
  title: '1 and "1" share a pending entry',
  cause:
    'Pending acks are keyed by the value as a string, or stored as object properties. A number and its string form collide, so one ack clears both.',
  fix: 'Use a Map keyed by the value itself or by JSON.stringify(value). Both keep numbers distinct from strings.',
  /** `pending` is too low by exactly the number of collisions between a number and its string form. */
  *evidence(run) {
    const { waits } = getTreeTraffic(run)
    const calls = findCounterReplies(run, 'check_acks').map((reply) => {
      const unacked = findUnacked(waits, reply.node, reply.replyEventId).filter(
        ({ timeoutAt }) => reply.at < timeoutAt,
      )
      return {
        ...reply,
        unacked,
        byString: new Map(unacked.map((wait) => [`${wait.neighbor} ${wait.value}`, wait])),
      }
    })
    if (calls.some(({ body, byString }) => Number(body.pending) < byString.size)) return
    for (const { node, at, body, operation, unacked, byString } of calls) {
      // One entry per neighbor would give the same count.
      if (
        body.pending !== byString.size ||
        byString.size === new Set(unacked.map(({ neighbor }) => neighbor)).size
      )
        continue
      for (const wait of unacked) {
        const collision = byString.get(`${wait.neighbor} ${wait.value}`)
        if (collision === undefined || collision === wait) continue
        yield cite(
          [wait.send, collision.send, operation],
          `At ${formatTime(at)}, ${node} was waiting for ${unacked.length} acks, including both ${formatValue(wait.value)} and ${formatValue(collision.value)} from ${wait.neighbor}. It reported pending: ${body.pending}.`,
        )
      }
    }
  },
}
