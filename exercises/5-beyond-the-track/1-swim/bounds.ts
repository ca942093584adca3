import type { ReplySchemas } from '#checks'
import type { Contract, ObserverConfig } from '#trace'

export const contract: Contract = { members: {} }

const columns = ['node', 'state', 'incarnation']

export const answers: ReplySchemas = {
  members: { type: 'members_ok', fields: ['members'], items: { members: columns } },
}

export const observe: ObserverConfig = {
  request: { type: 'members' },
  reply: 'members_ok',
  field: 'members',
  columns,
}

export const suspicionMs = 10_000

/**
 * 1 s for the ping, 10 s of suspicion and 3 s to tell everybody leave 18 s. That none of 19 nodes pings the crashed one
 * in that time has a chance of (18/19)^(19·18), about 10⁻⁸.
 */
export const droppedWithinMs = 32_000

/** News reaches 20 nodes in about 3 s. A node then misses it for one more second with a chance below 0.15. */
export const togetherWithinMs = 10_000

/** As above, after the few pings that it takes a node to hear that it was dropped and to deny it. */
export const backWithinMs = 15_000

/** Messages per node and second. A ping and its answer are 2. */
export const mostLoad = 5

/** The sender, the receiver, a node to ping and four pieces of news are 7. */
export const mostNamed = 8
