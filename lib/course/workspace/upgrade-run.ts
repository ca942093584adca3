import { createHash } from 'node:crypto'

/** These releases wrote no `format`, and hashed their own version with the fields. The fields are those of format 1. */
const releasesWithoutFormat = ['3.2.2', '3.2.3']

/**
 * Converts a saved run of an earlier format to the current one. Returns undefined if it was edited, or is from before
 * 3.2.2: the checks can't evaluate every plan of those releases.
 */
export function upgradeRun({ checksum, ...fields }: Record<string, unknown>): object | undefined {
  const json = JSON.stringify(fields).slice(1)
  const hash = (release: string) => createHash('sha256').update(release).update(json).digest('hex')
  if (!releasesWithoutFormat.some((release) => hash(release) === checksum)) return undefined
  // 3.2.3 confirmed a failure with more reads. In a string, such as a program's code, these quotes would be escaped.
  return JSON.parse(`{${json.replaceAll('"readsMore":true', '"isolatesReads":true')}`)
}
