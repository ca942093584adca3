/** How many writes of each client a version builds on. A client that is not named stands at 0. */
export type VersionVector = { [client: string]: number }

/** Whether whoever wrote `above` had seen all that `below` had. Equal vectors cover each other. */
export function dominates(above: VersionVector, below: VersionVector): boolean {
  return Object.keys(below).every((client) => getVectorEntry(above, client) >= getVectorEntry(below, client))
}

/** Equal vectors, 0 or nothing. */
export function areVectorsEqual(one: VersionVector, other: VersionVector): boolean {
  return dominates(one, other) && dominates(other, one)
}

/** Of each client's entries the largest. */
export function mergeVectors(vectors: readonly VersionVector[]): VersionVector {
  const all = new Map<string, number>()
  for (const vector of vectors) {
    for (const client of Object.keys(vector))
      all.set(client, Math.max(all.get(client) ?? 0, getVectorEntry(vector, client)))
  }
  return Object.fromEntries(all)
}

/** Those that no other one covers; of equal ones all. */
export function findMaximalVersions<T extends { vc: VersionVector }>(versions: readonly T[]): T[] {
  return versions.filter(({ vc }) =>
    versions.every((other) => !dominates(other.vc, vc) || dominates(vc, other.vc)),
  )
}

export function getVectorEntry(vector: VersionVector, client: string): number {
  return Object.hasOwn(vector, client) ? (vector[client] ?? 0) : 0
}

export function sumVector(vector: VersionVector): number {
  return Object.values(vector).reduce((sum, entry) => sum + entry, 0)
}

/** As learners read it: {c1:2, c2:1}. */
export function formatVector(vector: VersionVector): string {
  const entries = Object.keys(vector)
    .sort()
    .map((client) => `${client}:${JSON.stringify(vector[client])}`)
  return `{${entries.join(', ')}}`
}

/** Whether a field of an answer can be one: names with whole numbers from 0 on. */
export function isVersionVector(given: unknown): given is VersionVector {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return false
  return Object.values(given).every((entry) => Number.isInteger(entry) && (entry as number) >= 0)
}
