import { createHash } from 'node:crypto'
import type { ClassAttempt } from './records.ts'

/** Grading the same files from the same folder with the same seed is the same attempt, so repeating a run adds none. */
export function getAttemptName(key: Pick<ClassAttempt, 'task' | 'source' | 'filesHash' | 'seed'>): string {
  const hash = createHash('sha256').update(JSON.stringify([key.source, key.filesHash, key.seed]))
  return `${key.task}_${hash.digest('hex').slice(0, 20)}.json`
}
