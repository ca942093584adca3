import { cite, formatTime, type Mistake } from '#checks'
import { findTransitions } from '../checks/model.ts'
import { formatVersion, isLwwMode } from '../checks/writes.ts'
import { findFailingWrite } from './failure.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Last arrival wins',
  cause:
    "In lww mode, the node wrongly lets an older version overwrite a newer one. Usually, it either ignores timestamps or replaces the writer's timestamp with the arrival time.",
  fix: 'Store and send each version with its original timestamp and node ID. When merging, keep the later version.',
  /** Gossip replaced version A with B, and also B with A. No fixed order of the versions allows both. */
  *evidence(run, finding) {
    const latest = findFailingWrite(run, finding)
    if (!isLwwMode(run) || latest === undefined || finding?.reason !== 'missing-version') return
    const merges = findTransitions(run, latest.key).filter(({ isClientWrite }) => !isClientWrite)
    for (const {
      trigger,
      node,
      before,
      after: [older],
    } of merges) {
      if (before[0] !== latest || older === undefined || older.clock >= latest.clock) continue
      const reverse = merges.find((other) => other.before[0] === older && other.after[0] === latest)
      if (reverse !== undefined)
        yield cite(
          [trigger, reverse.trigger],
          `At ${formatTime(trigger.at)}, ${node} replaced ${formatVersion(latest)} with the older ${formatVersion(older)}. At ${formatTime(reverse.trigger.at)}, ${reverse.node} did the reverse.`,
        )
    }
  },
}
