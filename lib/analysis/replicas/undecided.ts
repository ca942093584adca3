// A playground allows faults and requests that a task's rules exclude. A correct program can then end in almost any state.

import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import { harnessClientId, isClient } from '../../simulator/protocol/message.ts'
import { listRunningNodes } from '../propagation/propagation.ts'
import { areEqual, type Moment, type ReplicaItem } from './model.ts'

/** A playground's crashes so far. A node loses its state in one, so requests that it acknowledged may be gone. */
export function listCrashes({ network, at }: Moment): { node: string; at: number }[] {
  if (!network.isLive) return []
  return [...network.propagation.health].flatMap(([node, changes]) =>
    changes
      .filter((change) => change.state === 'down' && change.at <= at)
      .map((crash) => ({ node, at: crash.at })),
  )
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
