import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findPackageRoot } from './root.ts'

let stubHashes: string[] | undefined

/** Ignores whitespace, so line endings and a byte order mark don't count as edits. */
export function hashStub(source: string): string {
  return createHash('sha256').update(source.replace(/\s+/g, '')).digest('hex').slice(0, 12)
}

/** Whether `source` is a stub from this or any earlier release. A test keeps the list of hashes complete. */
export function isUntouchedStub(source: string): boolean {
  stubHashes ??= JSON.parse(
    readFileSync(join(findPackageRoot(), 'exercises', 'stub-hashes.json'), 'utf8'),
  ) as string[]
  return stubHashes.includes(hashStub(source))
}
