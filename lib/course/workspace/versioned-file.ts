import { UserError } from '../../common/user-error.ts'
import { readIfExists } from './disk-error.ts'

/**
 * Reads a JSON object whose `format` field is the version of its format. Returns undefined if the file is missing or
 * isn't an object. Throws a UserError if the format is newer, so call this before replacing or deleting the file too.
 */
export function readVersionedFile(path: string, format: number): Record<string, unknown> | undefined {
  const data = parseObject(readIfExists(path)?.toString() ?? '')
  if (typeof data?.format === 'number' && data.format > format)
    throw new UserError(
      'newer-format',
      `${path} was saved by a newer version of the workbench, so this version won't read or replace it. ` +
        'Update the workbench, or move that file away.',
    )
  return data
}

function parseObject(json: string): Record<string, unknown> | undefined {
  try {
    const data = JSON.parse(json)
    return data instanceof Object ? data : undefined
  } catch {
    return undefined
  }
}
