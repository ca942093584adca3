// A playground allows faults and requests that a task's rules exclude. A correct program can then end in almost any state.

import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import { harnessClientId, isClient } from '../../simulator/protocol/message.ts'
import { listRunningNodes } from '../propagation/propagation.ts'
import { areEqual, type Moment, type ReplicaItem } from './model.ts'

/** Whether a playground's node has lost its state, so that acknowledged requests may be gone. */
export function hasCrashed({ network, at }: Moment): boolean {
  const changes = network.isLive ? [...network.propagation.health.values()].flat() : []
  return changes.some((change) => change.state === 'down' && change.at <= at)
}

/** Whether a playground's user has sent a request that the task doesn't define, such as the program's own gossip. */
export function hasUnknownRequest({ network, at }: Moment): boolean {
  return network.isLive && getUnknownRequestTime(network) <= at
}

const getUnknownRequestTime = memoizeFold(() => {
  let firstAt = Infinity
  return {
    append(event, { plan }) {
      if (event.kind !== 'send' || !isClient(event.src) || event.src === harnessClientId) return
      if (!Object.hasOwn(plan.contract, event.body.type)) firstAt = Math.min(firstAt, event.at)
    },
    read: () => firstAt,
  }
})

/** The item as the nodes' reads returned it. It's marked only if they still differ once it's overdue. */
export function withoutJudgment(item: ReplicaItem, { network, at }: Moment, isOverdue: boolean): ReplicaItem {
  const hasDiverged = isOverdue && !areEqual(listRunningNodes(network.propagation, at).map(item.read))
  return {
    ...item,
    expected: '',
    isUndecided: true,
    read(node) {
      const { state, text, reading, mark, detail } = item.read(node)
      return {
        state: state === 'stale' ? 'present' : state,
        isExpected: false,
        mark: hasDiverged ? 'diverged' : undefined,
        text,
        reading,
        detail: mark ? undefined : detail,
      }
    },
    describeMark: () => `The replicas of ${item.label} still differ`,
  }
}
