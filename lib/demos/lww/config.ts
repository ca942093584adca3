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

/** The first client writes a1, a2 and so on; the second writes b1, b2. */
export function formatWriteName(client: number, write: number): string {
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
