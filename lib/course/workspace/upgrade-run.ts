import { hash } from 'node:crypto'

type Fields = { run?: { build?: { code: string } } }

/** These releases wrote no `format`, and hashed their own version with the fields. The fields are those of format 1. */
const releasesWithoutFormat = ['3.2.2', '3.2.3']

/** In format 1, this comment began the code of a Maelstrom node. */
const nodeJsHeader = '// Node.js\n'

/** Detects edits, because a schema can't tell whether an edited plan is still one that the task's checks can evaluate. */
export function computeChecksum(fields: object): string {
  return hash('sha256', JSON.stringify(fields))
}

/**
 * Converts a saved run of an earlier format to the current one. Returns undefined if it was edited, or is from before
 * 3.2.2: the checks can't evaluate every plan of those releases.
 */
export function upgradeRun({ checksum, ...saved }: Record<string, unknown>): object | undefined {
  const { format, ...fields } = saved
  if (format === 1) return checksum === computeChecksum(saved) ? addKind(fields) : undefined
  const json = JSON.stringify(saved).slice(1)
  if (!releasesWithoutFormat.some((release) => hash('sha256', release + json) === checksum)) return undefined
  // 3.2.3 confirmed a failure with more reads. In a string, such as a program's code, these quotes would be escaped.
  return addKind(JSON.parse(`{${json.replaceAll('"readsMore":true', '"isolatesReads":true')}`))
}

function addKind(fields: Fields): object {
  const build = fields.run?.build
  if (build === undefined) return fields
  const upgraded = build.code.startsWith(nodeJsHeader)
    ? { ...build, kind: 'node-js', code: build.code.slice(nodeJsHeader.length) }
    : { ...build, kind: 'node-api' }
  return { ...fields, run: { ...fields.run, build: upgraded } }
}
