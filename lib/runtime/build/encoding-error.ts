import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import type { BuildError } from '../program/bundle.ts'

/** Explains a failed build if `file` is in UTF-16, for which compilers only report an unexpected byte. */
export async function findEncodingError(file: string): Promise<BuildError | undefined> {
  const bytes = await readFile(file).catch(() => undefined)
  if (bytes === undefined || !getBOMEncoding(bytes)?.startsWith('utf-16')) return undefined
  return {
    message:
      `${path.basename(file)} must be encoded as UTF-8, but it's UTF-16. Save it as UTF-8. ` +
      'In VS Code, run "Change File Encoding" and choose "Save with Encoding".',
    location: { file, line: 1, column: 1 },
  }
}
