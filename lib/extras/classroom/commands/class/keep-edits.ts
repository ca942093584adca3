import { UserError } from '../../../../common/user-error.ts'
import { gradebookFile } from '../../gradebook/columns.ts'
import type { TypedCell } from '../../gradebook/typed-cells.ts'
import { listLearners, listRetiredIds } from '../../intake/learners.ts'
import { readEdits, readGradebookRow } from '../../read-edits.ts'
import type { ClassManifest } from '../../records/records.ts'
import type { ReportFolder } from '../../report-folder.ts'
import { renderGradebookCsv } from '../../text/class-files.ts'

/** Saves what the teacher typed into the gradebook. Call this before adding attempts, so that those count as later ones. */
export function keepEdits(folder: ReportFolder, next: ClassManifest): void {
  const manifest = folder.readManifest()
  if (manifest === undefined) return
  const { typed, isUpgraded } = readEdits(folder, manifest, next.tasks)
  const retired = listRetiredIds(manifest, next)
  const learners = listLearners(manifest)
  for (const learner of learners)
    for (const { column, value } of typed.list(learner).filter((cell) => retired.has(cell.learner)))
      throw new UserError(
        'typed-for-group',
        `The worksheet replaces the row of ${learner.name} with the rows of a group's members, ` +
          `but you typed "${value}" there, under ${column}, so the report is unchanged. ` +
          "Clear that cell, run the command again, and type it into the members' rows.",
      )
  folder.saveTypedCells(typed)
  // The run may rename or replace rows. The others can be read with either manifest, even if it's interrupted.
  const nextNames = new Map(listLearners(next).flatMap(({ name, ids }) => ids.map((id) => [id, name])))
  const remaining = learners.filter(({ name, ids }) =>
    ids.every((id) => !retired.has(id) && nextNames.get(id) === name),
  )
  if (!isUpgraded && remaining.length === learners.length) return
  const rows = remaining.map((learner) => readGradebookRow({ folder, manifest, typed }, learner))
  folder.write(gradebookFile, renderGradebookCsv(manifest.tasks, rows, typed.columns))
}

export function readShardEdits(shard: ReportFolder, next: ClassManifest): TypedCell[] {
  const manifest = shard.readManifest()
  return manifest?.shard ? readEdits(shard, manifest, next.tasks).typed.all : []
}

/** A cell that a shard and the merged report disagree on. The merged report's value counts. */
export type TypedConflict = { learner: string; column: string; kept: string; ignored: string }

/** Adds the cells that were typed into the shards' gradebooks to the merged report. */
export function addShardEdits(
  folder: ReportFolder,
  manifest: ClassManifest,
  cells: TypedCell[],
): TypedConflict[] {
  const typed = folder.readTypedCells()
  const learners = new Map(
    listLearners(manifest).flatMap((learner) => learner.ids.map((id) => [id, learner])),
  )
  const conflicts: TypedConflict[] = []
  for (const cell of cells) {
    const learner = learners.get(cell.learner)
    const current = learner && typed.find(learner, cell.kind, cell.column)
    if (learner === undefined || (current?.value === cell.value && current.isCleared === cell.isCleared))
      continue
    if (current === undefined || current.isFromShard) typed.set(learner, { ...cell, isFromShard: true })
    else if (!cell.isCleared && current.value !== cell.value) {
      const kept = current.isCleared ? '' : current.value
      if (kept !== cell.value)
        conflicts.push({ learner: learner.name, column: cell.column, kept, ignored: cell.value })
    }
  }
  folder.saveTypedCells(typed)
  return conflicts
}
