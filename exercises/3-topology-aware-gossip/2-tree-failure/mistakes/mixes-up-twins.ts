import { formatTime, formatValue, type Mistake } from '#checks'
import { findCounterReplies } from '../checks/ack-counts.ts'
import { ackTimeoutMs, findUnacked, getTreeTraffic } from '../checks/ack-waits.ts'

export const pendingKeyCollision: Mistake = {
  slug: 'mixes-up-twins',
  title: '1 and "1" share a pending entry',
  cause:
    'Pending acks are keyed by the value as a string, or stored as object properties. A number and its string form collide, so one ack clears both.',
  fix: 'Use a Map keyed by the value itself or by JSON.stringify(value). Both keep numbers distinct from strings.',
  supersedes: ['counts-neighbours'],
  /** `pending` is too low by exactly the number of collisions between a number and its string form. */
  evidence(run) {
    const { waits } = getTreeTraffic(run)
    let evidence: string | undefined
    for (const { node, at, body, replyEventId } of findCounterReplies(run, 'check_acks')) {
      const unacked = findUnacked(waits, node, replyEventId).filter(({ send }) => at - send.at < ackTimeoutMs)
      const byStringKey = new Map(unacked.map((wait) => [`${wait.neighbor} ${wait.value}`, wait]))
      if (typeof body.pending === 'number' && body.pending < byStringKey.size) return undefined
      const neighbors = new Set(unacked.map(({ neighbor }) => neighbor))
      if (
        byStringKey.size === unacked.length ||
        byStringKey.size === neighbors.size ||
        body.pending !== byStringKey.size
      )
        continue
      const overwritten = unacked.find((wait) => byStringKey.get(`${wait.neighbor} ${wait.value}`) !== wait)
      const other = overwritten && byStringKey.get(`${overwritten.neighbor} ${overwritten.value}`)
      if (overwritten === undefined || other === undefined) continue
      evidence ??= `At ${formatTime(at)}, ${node} was waiting for ${overwritten.neighbor} to ack both ${formatValue(overwritten.value)} and ${formatValue(other.value)}. "check_acks" counted only one of them and reported pending: ${body.pending}.`
    }
    return evidence
  },
}
