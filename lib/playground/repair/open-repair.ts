import { UserError } from '../../common/user-error.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import { appendEntry } from '../../course/workspace/journal.ts'
import { checkProgramFile } from '../../course/workspace/program-file.ts'
import { getTaskProgress, readProgress } from '../../course/workspace/progress.ts'
import { ensureRepairFile, repairFilePath } from '../../course/workspace/repair-file.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import type { Challenge } from '../../rules/grader/challenge.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { getChallengeProgram, requireChallenge } from '../challenges/prepare.ts'
import { loadAttack, loadRepairAttacks } from '../challenges/saved-attacks.ts'

/** `file` is the learner's copy of the challenge's program, and `attacks` are their wins against it and the original. */
export type Repair = {
  task: Task
  grader: Grader
  spec: Challenge & Required<Pick<Challenge, 'repair'>>
  file: string
  attacks: [Plan, ...Plan[]]
} & OpenRepairOptions

/**
 * `isAfterSave` means that a change to the copy started this check. That change may be Git's, so the check neither restores
 * a missing copy nor records a broken one.
 */
export type OpenRepairOptions = { isAfterSave?: boolean | undefined }

/** Makes the learner's copy if it's missing. Throws a UserError unless they've broken the program, and it has a repair. */
export async function openRepair(
  workspace: Workspace,
  task: Task,
  slug: string,
  { isAfterSave }: OpenRepairOptions = {},
): Promise<Repair> {
  const grader = await loadGrader(findPackageRoot(), task)
  const spec = requireChallenge(task, grader, slug)
  if (!hasRepair(spec))
    throw new UserError(
      'no-repair',
      `The challenge "${slug}" is played on your own program, so it has no repair.`,
    )
  const id = { task: task.number, slug }
  const attack = await loadAttack(workspace, id)
  if (attack === undefined)
    throw new UserError(
      'not-broken',
      `There is no winning attack to replay. Break the program first: npx workbench play ${task.number} --challenge ${slug}`,
    )
  const file = repairFilePath(workspace, task, slug)
  if (!isAfterSave) ensureRepairFile(workspace, task, slug, getChallengeProgram(task, spec))
  checkProgramFile(file, 'To start over with a new copy, open the repair again.')
  return {
    task,
    grader,
    spec,
    file,
    isAfterSave,
    attacks: [attack, ...(await loadRepairAttacks(workspace, id))],
  }
}

const hasRepair = (spec: Challenge): spec is Repair['spec'] => spec.repair !== undefined

/** `inconclusive` means that a limit of ours stopped the check. */
export type RepairVerdict = 'repaired' | 'broken' | 'inconclusive'

/** Records a change between broken and repaired. */
export function recordRepair(
  workspace: Workspace,
  { task, spec: { slug }, isAfterSave }: { task: Task; spec: Challenge } & OpenRepairOptions,
  verdict: RepairVerdict,
  at: string,
): void {
  if (verdict === 'inconclusive') return
  const isRepaired = verdict === 'repaired'
  if (isAfterSave && !isRepaired) return
  const { repairs = [] } = getTaskProgress(readProgress(workspace), task)
  if (isRepaired !== repairs.includes(slug))
    appendEntry(workspace, { kind: isRepaired ? 'repair' : 'challenge', task: task.number, at, slug })
}
