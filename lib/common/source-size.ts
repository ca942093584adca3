import { existsSync, statSync } from 'node:fs'

/** Over a hundred times a long solution. Building takes about twenty times a file's size in memory. */
export const maxSourceBytes = 4 * 2 ** 20

/** Returns undefined if the file is within the limit. The build reports a file that can't be read. */
export function describeOversizedSource(file: string): string | undefined {
  if (!existsSync(file) || statSync(file).size <= maxSourceBytes) return undefined
  return `${file} is too large: a source file can have at most ${maxSourceBytes / 2 ** 20} MB. Remove generated code or data from it.`
}
