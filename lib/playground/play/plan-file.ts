import { readFileSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import { UserError } from '../../common/user-error.ts'
import { findTaskByName } from '../../course/track/find.ts'
import { loadTrack } from '../../course/track/load.ts'
import { getErrorCode, toDiskError } from '../../course/workspace/disk-error.ts'
import { isRecord } from '../../simulator/protocol/message.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { upgradeAttack } from './upgrade-attack.ts'
import { upgradePlan, upgradePlanFields } from './upgrade-plan.ts'

/** `task` is the task's number. */
export type PlanFile = { task: string; plan: Plan }

const format = 'gossip-workbench-plan'
/** Raise this when a plan gets a new field, or a field changes its meaning. */
const version = 1
const maxMegabytes = 16

/** Run IDs and task names never end in `.json`. */
export function isPlanFilePath(argument: string): boolean {
  return /\.json$/i.test(argument)
}

/** Puts each fault and request on its own line, so that the file is easy to edit and to diff. */
export function serializePlanFile({ task, plan }: PlanFile): string {
  const fields = Object.entries(plan).flatMap(([name, value]) => {
    if (value === undefined) return []
    const items = name === 'faults' || name === 'operations' ? (value as object[]) : []
    const lines = items.map((item) => `      ${JSON.stringify(item)}`)
    return `    "${name}": ${lines.length > 0 ? `[\n${lines.join(',\n')}\n    ]` : JSON.stringify(value)}`
  })
  return `{
  "format": "${format}",
  "version": ${version},
  "task": ${JSON.stringify(task)},
  "plan": {
${fields.join(',\n')}
  }
}
`
}

/** Plan files get shared, so this trusts nothing in them. Rejects with a UserError that names the invalid field. */
export async function readPlanFile(path: string): Promise<PlanFile> {
  const data = parseJson(path, readText(path))
  if (isRecord(data) && data.format === format && typeof data.version === 'number' && data.version > version)
    throw new UserError(
      'newer-plan-file',
      `Can't load ${basename(path)}: a newer release of the workbench saved it, in format version ${data.version}. ` +
        `This release reads version ${version}. Update the workbench, then try again.`,
    )
  const { task: name, plan: saved } = await validate(path, upgradePlanFields(data))
  const task = findTaskByName(loadTrack(), name)
  if (task === undefined)
    throw createInvalidPlanError(path, `task: expected a task such as "1.1", but got "${name}"`)
  const plan = upgradeAttack(task.number, upgradePlan(task.number, saved))
  // An upgrade may add requests, which count toward the limits on a plan's work.
  if (plan !== saved) await validate(path, { format, version, task: name, plan })
  return { task: task.number, plan }
}

async function validate(path: string, data: unknown): Promise<PlanFile> {
  // Loading zod is slow, and most commands never read a plan file.
  const { findPlanFileIssue } = await import('./plan-schema.ts')
  const detail = findPlanFileIssue(data, { format, version })
  if (detail !== undefined) throw createInvalidPlanError(path, detail)
  return data as PlanFile
}

function readText(path: string): string {
  try {
    const stats = statSync(path)
    if (stats.isDirectory()) throw new UserError('is-a-folder', `${path} is a folder. Specify a plan file.`)
    // Reading a pipe could block forever.
    if (!stats.isFile()) throw new UserError('not-a-file', `${path} is a pipe or device. Use a regular file.`)
    if (stats.size > maxMegabytes * 1e6) throw createInvalidPlanError(path, `it exceeds ${maxMegabytes} MB`)
    const bytes = readFileSync(path)
    return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes)
  } catch (error) {
    const code = getErrorCode(error)
    if (error instanceof UserError) throw error
    if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA')
      throw createInvalidPlanError(path, "it isn't UTF-8 text, and may be Windows-1252")
    if (code === 'ENOENT' || code === 'ENOTDIR')
      throw new UserError('no-file', `${path} doesn't exist. Check the path.`)
    if (code === 'EACCES' || code === 'EPERM')
      throw new UserError('unreadable-file', `Can't read ${path}. Check its permissions.`)
    throw toDiskError(error, path) ?? error
  }
}

function parseJson(path: string, text: string): unknown {
  if (text.includes('\0')) throw createInvalidPlanError(path, "it isn't UTF-8 text, and may be UTF-16")
  try {
    return JSON.parse(text)
  } catch (error) {
    throw createInvalidPlanError(path, `invalid JSON (${(error as Error).message.replace(/\s+/g, ' ')})`)
  }
}

function createInvalidPlanError(path: string, detail: string): UserError {
  return new UserError(
    'invalid-plan-file',
    `Can't load the plan file ${basename(path)}: ${detail}. Fix the file, or save the plan again from \`npx workbench play\`.`,
  )
}
