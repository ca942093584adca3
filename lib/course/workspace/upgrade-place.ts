import { dirname, relative, resolve } from 'node:path'

/** A workspace's path from its clone, and its real path when it was recorded. */
export type PlaceRecord = { relative: string; absolute: string }

/** Reads the text of a clone's record. Returns undefined if it's damaged. */
export function upgradePlaceRecord(text: string, clone: string): PlaceRecord | undefined {
  if (!text.startsWith('{')) {
    // 4.0.0 wrote one line: a neighbor's name, or an absolute path.
    const absolute = resolve(dirname(clone), text.replace(/\r?\n$/, ''))
    return { relative: relative(clone, absolute), absolute }
  }
  try {
    const record = JSON.parse(text)
    return typeof record.relative === 'string' && typeof record.absolute === 'string' ? record : undefined
  } catch {
    return undefined
  }
}
