import { isDeepStrictEqual } from 'node:util'
import type { Json, Value } from '../../simulator/protocol/message.ts'
import { areVectorsEqual, dominates, type VersionVector } from '../../simulator/protocol/version-vector.ts'

/** One key or set element of a replica, next to the reference model. Rows that the trace can't establish are absent. */
export type StateComparison = { node: string; subject: Value; rows: StateRow[] }

/** Consecutive rows with the same role are siblings. A row with no `value` and no `element` means an empty key. */
export type StateRow = Partial<Version> & {
  /** The wrong row is `has`, or `assigned` if the node gave a client's write the wrong timestamp or vector. */
  role: 'had' | 'received' | 'expected' | 'has' | 'assigned'
  element?: 'present' | 'absent' | 'add' | 'remove' | undefined
  /** Programs choose their own tags, so this identifies one by the add that created it. */
  tag?: { node: string; at: number } | undefined
  /** The bound for a timestamp that the node is free to choose. */
  tsAbove?: number | undefined
  reason?: StateReason | undefined
}

/** A stored value, with the fields that decide its conflicts. */
export type Version = {
  value: Json
  vc?: VersionVector | undefined
  ts?: number | undefined
  /** The writer's clock in ms, for tasks whose replies don't reveal a timestamp. */
  clock?: number | undefined
  node?: string | undefined
}

const versionOrders = [
  'concurrent',
  'dominates',
  'dominated',
  'later',
  'earlier',
  'wins-tie',
  'loses-tie',
  'equal',
] as const

export type VersionOrder = (typeof versionOrders)[number]

export const stateReasons = [
  ...versionOrders,
  'client-write',
  'context',
  'grow-only',
  'not-added',
  'not-removed',
  'tombstone',
  'tag-removed',
  'new-tag',
  'add-wins',
] as const

export type StateReason = (typeof stateReasons)[number]

/** Whether node IDs decide between this row's version and the one that the replica had. */
export const isTie = ({ reason }: StateRow): boolean => reason === 'wins-tie' || reason === 'loses-tie'

/** How `a` relates to `b`. Undefined if they lack the fields that would decide it. */
function orderVersions(a: Version, b: Version): VersionOrder | undefined {
  if (a.vc && b.vc) {
    if (areVectorsEqual(a.vc, b.vc)) return 'equal'
    if (dominates(a.vc, b.vc)) return 'dominates'
    return dominates(b.vc, a.vc) ? 'dominated' : 'concurrent'
  }
  const timeA = a.ts ?? a.clock
  const timeB = b.ts ?? b.clock
  if (timeA === undefined || timeB === undefined) return undefined
  if (timeA !== timeB) return timeA > timeB ? 'later' : 'earlier'
  if (a.node === undefined || b.node === undefined) return undefined
  if (a.node === b.node) return 'equal'
  return a.node > b.node ? 'wins-tie' : 'loses-tie'
}

/** An empty array is a key with no value. Leave out a state that is unknown. */
export type KeyStates = {
  had?: Version[] | undefined
  received?: (Version & Pick<StateRow, 'reason'>)[] | undefined
  expected?: (Version & Pick<StateRow, 'tsAbove'>)[] | undefined
  has?: Version[] | undefined
  assigned?: Version[] | undefined
}

/** Each incoming version is labeled with its order, if that's the same against everything that the replica had. */
export function compareKey(node: string, key: string, states: KeyStates): StateComparison {
  const findReason = (role: StateRow['role'], version: Version) => {
    const isIncoming = role === 'received' || role === 'assigned'
    const orders = new Set(states.had?.map((other) => orderVersions(version, other)))
    return isIncoming && orders.size === 1 ? [...orders][0] : undefined
  }
  const rows = (['had', 'received', 'expected', 'has', 'assigned'] as const).flatMap((role): StateRow[] => {
    const versions = states[role]
    if (versions?.length === 0) return role === 'received' ? [] : [{ role }]
    return (versions ?? []).map((version) => ({ role, reason: findReason(role, version), ...version }))
  })
  return { node, subject: key, rows }
}

/** `wrong` are rows of the node's own state, and `lacking` are expected rows. */
type Differences = { wrong: StateRow[]; lacking: StateRow[] }

/**
 * What is wrong in a comparison. If a key has siblings, some of them may be right, or all of them, if the fault is
 * that another one is missing.
 */
export function findDifferences({ rows }: StateComparison): Differences {
  const actual = rows.filter(({ role }) => role === 'has' || role === 'assigned')
  const lacking = rows.filter(({ role }) => role === 'expected')
  const hasSiblings = actual.length > 1 || lacking.length > 1
  if (!hasSiblings || actual.length === 0) return { wrong: actual, lacking: [] }
  const wrong: StateRow[] = []
  for (const row of actual) {
    const index = lacking.findIndex((expected) => isSameVersion(row, expected))
    if (index === -1) wrong.push(row)
    else lacking.splice(index, 1)
  }
  return { wrong, lacking }
}

/** A row has no vector if no read showed one. */
function isSameVersion(a: StateRow, b: StateRow): boolean {
  return isDeepStrictEqual(a.value, b.value) && (!a.vc || !b.vc || areVectorsEqual(a.vc, b.vc))
}
