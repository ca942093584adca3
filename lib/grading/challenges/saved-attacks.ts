import { existsSync } from 'node:fs'
import { statePath, type Workspace } from '../../course/workspace/workspace.ts'
import { writeFileAtomic } from '../../course/workspace/write-file-atomic.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { readPlanFile, serializePlanFile } from '../playground/plan-file.ts'

/** `task` is a task's number, and `slug` names one of its challenges. */
export type ChallengeId = { task: string; slug: string }

const getPath = (workspace: Workspace, { task, slug }: ChallengeId, author: string) =>
  statePath(workspace, 'attacks', `${task}-${slug}-${author}.plan.json`)

/** Keeps the latest winning attack of the learner or of our search, as a plan file, and returns its path. */
export function saveAttack(
  workspace: Workspace,
  id: ChallengeId,
  author: 'yours' | 'ours',
  plan: Plan,
): string {
  const path = getPath(workspace, id, author)
  writeFileAtomic(workspace, path, serializePlanFile({ task: id.task, plan }), { durable: true })
  return path
}

/** The learner's winning attack, if they have one. Rejects with a UserError if its file is damaged. */
export async function loadAttack(workspace: Workspace, id: ChallengeId): Promise<Plan | undefined> {
  const path = getPath(workspace, id, 'yours')
  return existsSync(path) ? (await readPlanFile(path)).plan : undefined
}
