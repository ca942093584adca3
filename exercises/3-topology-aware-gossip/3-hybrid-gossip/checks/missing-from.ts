import type { Run } from '#checks'

export function missingFrom({ index }: Run, key: string): string[] {
  const known = index.replicaState.get(key)
  return known === undefined ? [] : [...index.liveNodes].filter((node) => !known.holders.has(node))
}
