import { hash } from 'node:crypto'
import { UserError } from '../../../common/user-error.ts'

/** A subset of a class's learners. `part` counts from 1, so "3/8" is the third of eight shards. */
export type Shard = { part: number; of: number }

/** Hashes only the learner's ID, so that machines agree without coordination. */
export function isInShard({ part, of }: Shard, id: string): boolean {
  return hash('sha256', id, 'buffer').readUInt32BE() % of === part - 1
}

/** Throws a UserError unless the text is like "3/8". */
export function parseShard(text: string): Shard {
  const [, part = 0, of = 0] = /^(\d{1,4})\/(\d{1,4})$/.exec(text)?.map(Number) ?? []
  if (part >= 1 && part <= of) return { part, of }
  throw new UserError(
    'no-shard',
    `"${text}" isn't a shard. Shards count from 1, up to 9999: for the third of eight, use --shard 3/8.`,
  )
}

export const formatShard = ({ part, of }: Shard) => `${part}/${of}`
