import { createHash } from 'node:crypto'

/** A subset of a class: "3/8" is the third of eight shards. */
export type Shard = { part: number; of: number }

/** Hashes only the learner's name, so that machines agree without coordination. */
export function isInShard({ part, of }: Shard, learner: string): boolean {
  return createHash('sha256').update(learner).digest().readUInt32BE() % of === part - 1
}

export function parseShard(text: string): Shard | undefined {
  const [, part, of] = /^(\d{1,4})\/(\d{1,4})$/.exec(text)?.map(Number) ?? []
  return part !== undefined && of !== undefined && 1 <= part && part <= of ? { part, of } : undefined
}
