import { join } from 'node:path'
import { describeOversizedSource } from '../../common/source-size.ts'
import { UserError } from '../../common/user-error.ts'
import { readIfExists, withDiskErrors } from './disk-error.ts'
import { linkFolder, linkName } from './link-package.ts'
import { writeAtomically } from './user-files.ts'
import type { Workspace } from './workspace.ts'

const linkSpecifier = `file:${linkFolder}`

/** Without a "type", Node.js runs both CommonJS programs and ES modules. */
export const defaultManifest = `{
  "name": "gossip-workspace",
  "private": true,
  "dependencies": {
    "${linkName}": "${linkSpecifier}"
  }
}
`

export const manifestPath = ({ folder }: Workspace) => join(folder, 'package.json')

/** How the workspace's package.json gets the workbench. Throws a UserError if the file is unreadable or invalid. */
export function readDependency(workspace: Workspace): 'no-manifest' | 'undeclared' | 'link' | 'own-copy' {
  const fields = readManifest(workspace)?.fields
  if (fields === undefined) return 'no-manifest'
  const specifier = { ...fields.dependencies, ...fields.optionalDependencies, ...fields.devDependencies }[
    linkName
  ]
  if (specifier === linkSpecifier) return 'link'
  return specifier === undefined && fields.name !== linkName ? 'undeclared' : 'own-copy'
}

/** Adds the link to a learner's own package.json, keeping its indentation and line endings. Returns whether it did. */
export function declareLink(workspace: Workspace): boolean {
  const manifest = readManifest(workspace)
  if (manifest === undefined || readDependency(workspace) !== 'undeclared') return false
  const { fields, text } = manifest
  const dependencies = { ...fields.dependencies, [linkName]: linkSpecifier }
  const [, newline = '\n', indent = '  '] = /(\r?\n)([ \t]+)"/.exec(text) ?? []
  const updated = `${JSON.stringify({ ...fields, dependencies }, null, indent)}\n`.replaceAll('\n', newline)
  withDiskErrors(manifestPath(workspace), () => writeAtomically(manifestPath(workspace), updated))
  return true
}

function readManifest(workspace: Workspace) {
  const path = manifestPath(workspace)
  const oversized = describeOversizedSource(path)
  if (oversized !== undefined) throw new UserError('invalid-manifest', oversized)
  const text = readIfExists(path)?.toString()
  if (text === undefined) return undefined
  try {
    // Trimming also removes a byte order mark.
    if (text.trim().startsWith('{')) return { text, fields: JSON.parse(text.trim()) }
  } catch {
    // Reported below.
  }
  throw new UserError(
    'invalid-manifest',
    `${path} isn't a valid JSON object. Fix it, then run \`npx workbench start\`.`,
  )
}
