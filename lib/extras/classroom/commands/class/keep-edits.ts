import { join } from 'node:path'
import { UserError } from '../../../../common/user-error.ts'
import { gradebookFile } from '../../gradebook/columns.ts'
import type { TypedCell, TypedCells } from '../../gradebook/typed-cells.ts'
import { type ClassLearner, listLearners, listRetiredIds } from '../../intake/learners.ts'
import { readEdits, readGradebookRow } from '../../read-edits.ts'
import type { ClassManifest } from '../../records/records.ts'
import type { ReportFolder } from '../../report-folder.ts'
import { renderGradebookCsv } from '../../text/class-files.ts'

type Notify = (message: string) => void

/** Saves what the teacher typed into the gradebook. Call this before adding attempts, so that those count as later ones. */
export function keepEdits(folder: ReportFolder, next: ClassManifest, notify: Notify): void {
  const manifest = folder.readManifest()
  if (manifest === undefined) return
  const { typed, isUpgraded, notices } = readEdits(folder, manifest, next.tasks)
  const retired = listRetiredIds(manifest, next)
  const learners = listLearners(manifest)
  for (const learner of learners)
    for (const { column, value } of typed.list(learner).filter((cell) => retired.has(cell.learner)))
      throw new UserError(
        'typed-for-group',
        (learner.entries.some(({ isOnlyMapped }) => isOnlyMapped)
          ? `--map no longer names ${learner.name}, which removes that row, `
          : `The worksheet replaces the row of ${learner.name} with the rows of a group's members, `) +
          `but you typed "${value}" there, under ${column}, so the report is unchanged. ` +
          'Clear that cell, run the command again, and type it where it belongs.',
      )
  folder.saveTypedCells(typed)
  // The run may rename or replace rows. The others can be read with either manifest, even if it's interrupted.
  const nextNames = new Map(listLearners(next).flatMap(({ name, ids }) => ids.map((id) => [id, name])))
  const remaining = learners.filter(({ name, ids }) =>
    ids.every((id) => !retired.has(id) && nextNames.get(id) === name),
  )
  if (!isUpgraded && remaining.length === learners.length) return
  rewriteGradebook(folder, manifest, typed, remaining)
  for (const notice of notices) notify(notice)
}

function rewriteGradebook(
  folder: ReportFolder,
  manifest: ClassManifest,
  typed: TypedCells,
  learners: ClassLearner[],
): void {
  const rows = learners.map((learner) => readGradebookRow({ folder, manifest, typed }, learner))
  folder.write(gradebookFile, renderGradebookCsv(manifest.tasks, rows, typed.columns))
}

/** `isNew` marks an edit that no earlier run has read. */
export type ShardCell = { cell: TypedCell; isNew: boolean }

/**
 * Returns the cells that were typed into a shard's gradebook. New edits are saved in the shard, so that the next merge can
 * tell an undone edit from a freshly graded shard. A shard without any isn't locked or written, so it may be read-only.
 */
export async function keepShardEdits(
  shard: ReportFolder,
  next: ClassManifest,
  notify: Notify,
  lock?: () => Promise<ReportFolder>,
): Promise<ShardCell[]> {
  const manifest = shard.readManifest()
  if (!manifest?.shard) return []
  const lastSaved = shard.readTypedCells().all.at(-1)?.revision ?? 0
  const { typed, isStamped, notices } = readEdits(shard, manifest, next.tasks)
  const cells = typed.all.map((cell) => ({ cell, isNew: cell.revision > lastSaved }))
  if (isStamped && notices.length === 0 && !cells.some(({ isNew }) => isNew)) return cells
  // Another run may change the shard before we have its lock, so we read it again.
  if (lock) return keepShardEdits(await lock().catch((error) => rejectUnwritable(shard, error)), next, notify)
  shard.saveTypedCells(typed)
  rewriteGradebook(shard, manifest, typed, listLearners(manifest))
  for (const notice of notices) notify(notice)
  return cells
}

function rejectUnwritable({ path }: ReportFolder, error: unknown): never {
  if (!(error instanceof UserError)) throw error
  const message = `Can't merge: ${join(path, gradebookFile)} has edits that must be saved in its folder. ${error.message}`
  throw new UserError(error.code, message, error.exitCode)
}

/** A cell that a shard and the merged report disagree on. The merged report's value counts. */
export type TypedConflict = { learner: string; column: string; kept: string; ignored: string }

/** Adds the cells that were typed into the shards' gradebooks to the merged report. */
export function addShardEdits(
  folder: ReportFolder,
  manifest: ClassManifest,
  cells: ShardCell[],
): TypedConflict[] {
  const typed = folder.readTypedCells()
  const learners = new Map(
    listLearners(manifest).flatMap((learner) => learner.ids.map((id) => [id, learner])),
  )
  const conflicts: TypedConflict[] = []
  for (const { cell, isNew } of cells) {
    const learner = learners.get(cell.learner)
    if (learner === undefined) continue
    const current = typed.find(learner, cell.kind, cell.column)
    const isSame = current?.value === cell.value
    if (current?.isFromShard && isSame && current.isCleared === cell.isCleared) continue
    // Once both are cleared, the shard can fill the cell again.
    if (current === undefined || current.isFromShard || (current.isCleared && cell.isCleared))
      typed.set(learner, { ...cell, isFromShard: true })
    else if (isNew || !(isSame || cell.isCleared)) {
      const kept = current.isCleared ? '' : current.value
      const ignored = cell.isCleared ? '' : cell.value
      if (kept !== ignored) conflicts.push({ learner: learner.name, column: cell.column, kept, ignored })
    }
  }
  folder.saveTypedCells(typed)
  return conflicts
}
