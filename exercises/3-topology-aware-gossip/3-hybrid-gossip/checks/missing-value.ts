import type { Run } from '#checks'

/** The live nodes that don't have a value at the end of the run. Empty if no node ever stored it. */
export function findNodesMissingValue({ index }: Run, key: string): string[] {
  const replicas = index.replicaState.get(key)
  return replicas === undefined ? [] : [...index.liveNodes].filter((node) => !replicas.holders.has(node))
}
