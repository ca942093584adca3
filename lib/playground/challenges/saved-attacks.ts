import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { statePath, type Workspace } from '../../course/workspace/workspace.ts'
import { writeFileAtomic } from '../../course/workspace/write-file-atomic.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { readPlanFile, serializePlanFile } from '../play/plan-file.ts'
import { upgradeAttackName } from '../play/upgrade-attack.ts'

/** `task` is a task's number, and `slug` names one of its challenges. */
export type ChallengeId = { task: string; slug: string }

/** Saves the attack that won `at` an ISO 8601 time. Each win gets a new file, because Git can't merge two plans. */
export function saveAttack(workspace: Workspace, id: ChallengeId, plan: Plan, at: string): void {
  const path = statePath(workspace, 'attacks', `${id.task}-${id.slug}-yours_${Date.parse(at)}.plan.json`)
  writeFileAtomic(workspace, path, serializePlanFile({ task: id.task, plan }), { durable: true })
}

/** The learner's latest winning attack, if they have one. Rejects with a UserError if its file can't be loaded. */
export async function loadAttack(workspace: Workspace, id: ChallengeId): Promise<Plan | undefined> {
  const latest = listPlanFiles(workspace, `${id.task}-${id.slug}-yours`).at(-1)
  return latest === undefined ? undefined : (await readPlanFile(latest)).plan
}

function listPlanFiles(workspace: Workspace, prefix: string): string[] {
  const folder = statePath(workspace, 'attacks')
  const names = existsSync(folder) ? withDiskErrors(folder, () => readdirSync(folder)) : []
  return names
    .sort()
    .filter((name) => upgradeAttackName(name).replace(/_\d+/, '_') === `${prefix}_.plan.json`)
    .map((name) => join(folder, name))
}
