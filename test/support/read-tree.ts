import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

/** The relative path and the text of each file under `folder`, sorted by path. */
export function readTree(folder: string, encoding: BufferEncoding = 'utf8'): string[][] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((file) => [relative(folder, file), readFileSync(file, encoding)])
    .sort()
}
