import { formatTime, type Mistake } from '#checks'
import { containsValue, type SentMessage } from '#trace'
import { markOf } from '../checks/all-hold-latest.ts'
import { origin, Showing } from '../checks/shown-entries.ts'
import { winnersIn } from '../checks/winning-entries.ts'

export const sentOnce: Mistake = {
  slug: 'sent-once',
  title: 'Each write is sent once',
  cause:
    'A write is sent to the peers as it comes, and never again. What a partition or the network drops is gone.',
  fix: 'Send what you hold again and again: node.every(200, …) with a random peer repairs whatever was lost.',
  /** What a node lacks in the end was sent to it in messages that were dropped, and after that by nobody again. */
  evidence(run) {
    if (run.trace.end.kind !== 'finished') return undefined
    const showing = new Showing(run)
    const end = { id: run.trace.events.length }
    for (const { winner, missing } of winnersIn(run, showing)) {
      const mark = markOf(winner.entry.value)
      for (const node of mark === undefined ? [] : missing) {
        const sends = run.index.serverMessages.filter(
          ({ event }) => event.dest === node && containsValue(event.body, mark as string),
        )
        const last = sends.at(-1)
        const drop = last?.drops[0]
        if (last === undefined || drop === undefined || !sends.every(isDropped)) continue
        // Who no longer holds it has nothing to send.
        if (showing.at(last.event.src, winner.key, end) !== winner) continue
        if (run.trace.plan.until - last.event.at < longSilentMs) continue
        const how = drop.by === undefined ? 'the network lost it' : `the partition "${drop.by}" dropped it`
        return `${origin(winner)} ${last.event.src} sent it to ${node} at ${formatTime(last.event.at)}, and ${how}. Nobody sent it to ${node} again until the end, ${formatTime(run.trace.plan.until)}.`
      }
    }
    return undefined
  },
}

/** Who repairs at all has tried again within this time. */
const longSilentMs = 4000

function isDropped({ deliveries, drops }: SentMessage): boolean {
  return deliveries.length === 0 && drops.some(({ reason }) => reason === 'loss' || reason === 'cut')
}
