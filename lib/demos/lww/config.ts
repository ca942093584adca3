import { pairwise } from '../../common/collections.ts'

/** Configures the lost-write demo, in which clients race to add items to one cart. */
export type RaceConfig = {
  clients: number
  /** Writes per client. */
  writes: number
  replicas: number
  /** How far ahead the clock of `fastClockNode` runs. */
  skewMs: number
  seed: number
}

export const defaultRaceConfig: RaceConfig = { clients: 2, writes: 2, replicas: 2, skewMs: 500, seed: 1 }

export const raceKey = 'cart'

/** `name` is the item that the write adds. */
export type PlannedWrite = { name: string; client: string; node: string; at: number }

/**
 * Divides the interval into one slot per write and returns every client's writes in time order. `pickPosition` places
 * a write within its slot: between `slot` and `slot + 1`.
 */
export function planWrites(
  { clients, writes, replicas }: Pick<RaceConfig, 'clients' | 'writes' | 'replicas'>,
  { writesFrom, writesTo }: { writesFrom: number; writesTo: number },
  pickPosition: (slot: number) => number,
): PlannedWrite[] {
  const slotMs = (writesTo - writesFrom) / writes
  const planned = Array.from({ length: clients }, (_, client) =>
    Array.from({ length: writes }, (_, write) => ({
      name: nameGrocery((writes - 1 - write) * clients + client),
      client: `c${client + 1}`,
      node: replicaForClient(client, replicas),
      at: Math.round(writesFrom + pickPosition(write) * slotMs),
    })),
  )
  const sorted = planned.flat().sort((a, b) => a.at - b.at)
  // Two updates at one instant would interleave at a replica, and lose an item without any replication.
  for (const [previous, write] of pairwise(sorted)) write.at = Math.max(write.at, previous.at + 1)
  return sorted
}

/** The clients' last writes decide the outcome, so they get the first names. */
const groceries = 'milk bread eggs jam tea rice figs salt oats ham nuts corn soup kale tofu limes'.split(' ')

function nameGrocery(index: number): string {
  const round = Math.floor(index / groceries.length)
  return `${groceries[index % groceries.length]}${round === 0 ? '' : round + 1}`
}

/** The last replica that receives writes. Skew on a replica without writes would have no effect. */
export function fastClockNode({ clients, replicas }: Pick<RaceConfig, 'clients' | 'replicas'>): string {
  return `n${Math.min(clients, replicas)}`
}

/** Assigns clients to replicas round-robin. */
export function replicaForClient(client: number, replicas: number): string {
  return `n${(client % replicas) + 1}`
}
