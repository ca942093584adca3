import { createHash } from 'node:crypto'

/** Which part of a class is graded here: "3/8" is the third of eight. */
export type Shard = { part: number; of: number }

/** Whether a learner belongs to a part. It hangs on the name alone, so that all machines agree without asking. */
export function isInShard({ part, of }: Shard, learner: string): boolean {
  return createHash('sha256').update(learner).digest().readUInt32BE() % of === part - 1
}

export function parseShard(text: string): Shard | undefined {
  const [, part, of] = /^(\d{1,4})\/(\d{1,4})$/.exec(text)?.map(Number) ?? []
  return part !== undefined && of !== undefined && 1 <= part && part <= of ? { part, of } : undefined
}
