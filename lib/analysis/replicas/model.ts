import type { NetworkView } from '../propagation/network-view.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'

/** What a node's state is, what it should be after the requests so far, and how to compare the two. */
export type ReplicaModel = {
  /** What one item of the state is called, such as "key". */
  noun: string
  /** Set if an item is written once and then only spreads. It then has a latency, and every node should simply have it. */
  isWriteOnce?: true
  /** Set if a node's state is text, such as a stored value, which only a small cluster has room for. */
  hasText?: true
  /** Explains the replicas' `detail`, if that isn't a phrase. */
  detailLegend?: string
  /** Every item of the run, including those that are written after this moment. */
  listItems(moment: Moment): ReplicaItem[]
  /** The headline while no replica is marked. `items` are those that exist, and `everywhere` is like "on all nodes". */
  summarize(items: ComparedItem[], running: string[], everywhere: string): string
  /** Further numbers to show for each node. */
  nodeTotals?: { heading: string; count(moment: Moment, node: string): number }[]
}

/** A run at a simulated time in ms. */
export type Moment = { network: NetworkView; at: number }

/** One value, key, counter or member. */
export type ReplicaItem = {
  label: string
  /** The observed values that belong to this item, such as the writes to a key. */
  entries: PropagatedValue[]
  exists: boolean
  /** The state that every replica must converge to. Empty if there is none yet. */
  expected: string
  /** Set if the run doesn't show which state is correct, so that no replica is right or wrong. */
  isUndecided?: boolean
  /** Replaces the summary, for something that's allowed but worth seeing. */
  notice?: string | undefined
  /** The longest that `expected` or a replica's `text` gets in this run, so that the table's layout can stay still. */
  width: number
  /** The state of a running node. */
  read(node: string): Replica
  /** A sentence about the nodes that have this mark, such as "Value 7 is missing on n2". `where` lists them. */
  describeMark(mark: Mark, where: string, nodes: string[]): string
}

/** One node's copy of one item. */
export type Replica = {
  /** `origin` is present because a client wrote it here. `stale` is something other than the expected state. */
  state: 'origin' | 'present' | 'absent' | 'stale' | 'suspect'
  /** Whether it's the expected state, even if it arrived late. */
  isExpected: boolean
  /** Set only if the state is impossible, or it misses its deadline. */
  mark?: Mark | undefined
  /** The write that the mark is about, if the item is a key. */
  markedEntry?: PropagatedValue | undefined
  /** The writes that `text` lists, if the item is a key. */
  held?: PropagatedValue[] | undefined
  text?: string | undefined
  /** Identifies what a read returned, if `text` and `state` leave some of it out, such as a version. */
  reading?: string | undefined
  /** Follows `text` if there's room, such as "(2 too low)". */
  detail?: string | undefined
}

/** The ways in which a replica can break the task's rules, from the most to the least telling. */
export const marks = [
  'lost',
  'resurrected',
  'wrongly alive',
  'still listed',
  'wrongly removed',
  'wrong',
  'diverged',
  'missing',
  'late',
] as const

export type Mark = (typeof marks)[number]

/** An item with the replicas of the running nodes, in the nodes' order. */
export type ComparedItem = ReplicaItem & {
  replicas: Replica[]
  expectedCount: number
  /** The item's most telling mark, and the nodes that have it. */
  marked: { mark: Mark; nodes: string[] } | undefined
}

export const isComplete = ({ replicas, expectedCount }: ComparedItem) =>
  replicas.length > 0 && expectedCount === replicas.length

const getReading = ({ reading, text, state }: Replica) => reading ?? text ?? state === 'absent'

/** Whether the nodes' reads returned the same thing, right or wrong. */
export function areEqual(replicas: Replica[]): boolean {
  const first = replicas[0] && getReading(replicas[0])
  return replicas.every((replica) => getReading(replica) === first)
}

/** For example, "was lost" or "is late". */
export const conjugateMark = (mark: Mark) =>
  `${mark === 'lost' || mark === 'resurrected' ? 'was' : 'is'} ${mark}`
