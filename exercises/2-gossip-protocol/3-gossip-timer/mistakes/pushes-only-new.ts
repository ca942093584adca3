import {
  findTimerRounds,
  formatList,
  formatTime,
  formatValue,
  getReplicaHistory,
  type Mistake,
  pluralize,
  type Run,
} from '#checks'
import { valueKey } from '#trace'

export const pushesOnlyNew: Mistake = {
  slug: 'pushes-only-new',
  title: 'A round tells only what is new',
  cause:
    'After a round the node forgets what it has just told, or marks it as told. Each value is in one round of each node: who misses that one, or joins later, never hears of it.',
  fix: 'Push all the values that you know in every round. That they were told before does not mean that they arrived.',
  /** No node had a value in two of its rounds, though it went on making rounds, and some live node lacks a value. */
  evidence(run) {
    const knowing = getReplicaHistory(run)
    let clearest: { node: string; key: string; at: number; later: number } | undefined
    for (const [node, rounds] of findTimerRounds(run)) {
      const told = new Map<string, number>()
      for (const [index, { sends }] of rounds.entries()) {
        const carried = new Set(sends.flatMap(({ event }) => [...knowing.keysInMessage(event.body)]))
        for (const key of carried) {
          if (told.has(key)) return undefined
          told.set(key, index)
        }
      }
      for (const [key, index] of told) {
        const later = rounds.length - 1 - index
        if (later < leastSilent || missing(run, key).length === 0) continue
        if (clearest === undefined || later > clearest.later)
          clearest = { node, key, at: rounds[index]?.at ?? 0, later }
      }
    }
    if (clearest === undefined) return undefined
    const { node, key, at, later } = clearest
    const without = missing(run, key)
    return `${node} pushed ${formatValue(knowing.values.get(key))} in its round at ${formatTime(at)}, and in none of the ${pluralize(later, 'round')} after that. No node pushed any value in two rounds. At the end ${formatList(without)} ${without.length === 1 ? 'is' : 'are'} without it.`
  },
}

/** Rounds without the value that must have followed the one with it. */
const leastSilent = 3

function missing({ index }: Run, key: string): string[] {
  for (const { value, holders } of index.replicaState.values()) {
    if (valueKey(value) === key) return [...index.liveNodes].filter((node) => !holders.has(node))
  }
  return []
}
