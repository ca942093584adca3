import type { ReplySchemas } from '#checks'
import type { Contract, ObserverConfig } from '#trace'

export const contract: Contract = { open: { seats: 'integer' }, buy: {}, left: {} }

export const replySchemas: ReplySchemas = {
  open: { type: 'open_ok', fields: [] },
  // Whether a buyer may be refused is judged by what is left.
  buy: { type: 'buy_ok', fields: [], errors: [22] },
  left: { type: 'left_ok', fields: ['left'] },
}

/** A buyer goes away after this time. Nobody else is waited for so long. */
export const buyerTimeoutMs = 1000

/** What a node has to sell, as the observer tells it: "left = 10". */
const held = 'left'

export const observe: ObserverConfig = {
  request: { type: 'left' },
  reply: 'left_ok',
  field: 'left',
  keys: [held],
}

/** The number in such a text; undefined where the node answered something else. */
export function parseSeatsLeft(text: string | number): number | undefined {
  const amount = Number(String(text).slice(`${held} = `.length))
  return Number.isFinite(amount) ? amount : undefined
}

/** The even share of each node: the first ones take what is over. */
export function evenShares(seats: number, nodes: readonly string[]): Map<string, number> {
  const each = Math.floor(seats / nodes.length)
  return new Map(nodes.map((node, place) => [node, each + (place < seats % nodes.length ? 1 : 0)]))
}
