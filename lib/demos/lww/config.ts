/** Configures the lost-write demo, in which clients race to write one key. */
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
      name: formatWriteName(client, write),
      client: `c${client + 1}`,
      node: replicaForClient(client, replicas),
      at: Math.round(writesFrom + pickPosition(write) * slotMs),
    })),
  )
  return planned.flat().sort((a, b) => a.at - b.at)
}

/** The first client writes a1, a2 and so on; the second writes b1, b2. */
function formatWriteName(client: number, write: number): string {
  return `${letters.charAt(client)}${write + 1}`
}

/** Skips c and n, which would look like client and node IDs. */
const letters = 'abdefghijklmopqrstuvwxyz'

/** The last replica that receives writes. Skew on a replica without writes would have no effect. */
export function fastClockNode({ clients, replicas }: Pick<RaceConfig, 'clients' | 'replicas'>): string {
  return `n${Math.min(clients, replicas)}`
}

/** Assigns clients to replicas round-robin. */
export function replicaForClient(client: number, replicas: number): string {
  return `n${(client % replicas) + 1}`
}
