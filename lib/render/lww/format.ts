import { isDeepStrictEqual } from 'node:util'
import { formatTimestamp } from '../../common/format.ts'
import type { Cart } from '../../demos/lww/cart.ts'
import { type CartsByReplica, findWriteOf, type RaceOutcome } from '../../demos/lww/outcome.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import { formatVector } from '../../simulator/protocol/version-vector.ts'
import { makeNonBreaking, sanitize } from '../format/text.ts'

export const strategyNames: { [mode in ConflictMode]: string } = {
  lww: 'last writer wins',
  vv: 'version vectors',
}

export const modes = ['lww', 'vv'] as const

/** "eggs milk", or with siblings "eggs milk | jam". */
export function formatCarts(carts: Cart[]): string {
  return sanitize(carts.map((cart) => cart.join(' ')).join(' | ')) || 'nothing'
}

/** A cart with its timestamp or vector: "eggs milk (2.464 s)" or "eggs milk {c1:2}". */
export function formatVersion(cart: Cart, mode: ConflictMode, outcome: RaceOutcome): string {
  const items = formatCarts([cart])
  const write = findWriteOf(outcome, cart)
  if (write === undefined) return items
  if (mode === 'lww') return `${items} (${formatTimestamp(write.localTime)})`
  return write.vc === undefined ? items : `${items} ${makeNonBreaking(formatVector(write.vc))}`
}

/** Lists each replica's state, or a single state if they all agree. */
export function formatReplicaStates(state: CartsByReplica, format = formatCarts): string {
  const replicas = Object.entries(state)
  const first = replicas[0]?.[1] ?? []
  if (replicas.every(([, carts]) => isDeepStrictEqual(carts, first))) return format(first)
  return replicas.map(([node, carts]) => `${node}: ${format(carts)}`).join(', ')
}
