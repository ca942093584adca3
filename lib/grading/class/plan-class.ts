import { existsSync, readdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { isWithin } from '../../runtime/isolation/files.ts'
import { applyMapping, type MappingRow } from './mapping.ts'
import { type ClassManifest, sectionFormat } from './records.ts'
import type { ReportFolder } from './report-folder.ts'
import { readRoster } from './roster.ts'
import {
  type ClassSubmission,
  findSubmittedTasks,
  listSkipCandidates,
  selectSubmissions,
} from './submissions.ts'

export type ClassOptions = Pick<ClassManifest, 'version' | 'seed' | 'isolation'> & {
  /** The real path of the class folder. */
  folder: string
  report: ReportFolder
  tempFolder: string
  track: Track
  /** Defaults to the tasks that files are named after. */
  tasks: Task[] | undefined
  mapping: MappingRow[]
}

/** Decides what to grade. Throws a UserError if the folders or options are unusable. */
export async function planClass(
  options: ClassOptions,
): Promise<{ manifest: ClassManifest; submissions: ClassSubmission[] }> {
  const { folder, report, tempFolder, track, version, seed, isolation } = options
  checkFolders(folder, report)
  const roster = await readRoster(folder, report.path, tempFolder)
  applyMapping(roster, options.mapping, folder, tempFolder)
  if (roster.learners.length === 0)
    throw new UserError(
      'no-learners',
      `${folder} has no submissions. Expected a folder, a program or a zip archive for each learner.`,
    )
  const requested = options.tasks ?? findSubmittedTasks(roster, track)
  const tasks = allTasks(track).filter((task) => requested.includes(task))
  if (tasks.length === 0)
    throw new UserError('no-task', "Can't infer the task from the file names. Specify it, as in --task 1.1.")
  return {
    manifest: {
      format: 'gossip-workbench-class/1',
      version,
      sectionFormat,
      seed,
      isolation,
      tasks: tasks.map(({ number }) => number),
      learners: roster.learners.map(({ name }) => name).sort(),
      files: [...roster.skipped, ...roster.learners.flatMap(listSkipCandidates)],
    },
    submissions: roster.learners.flatMap((learner) => selectSubmissions(learner, tasks, track)),
  }
}

function checkFolders(folder: string, report: ReportFolder): void {
  if (!existsSync(folder)) throw new UserError('no-folder', `There is no folder ${folder}.`)
  if (!statSync(folder).isDirectory())
    throw new UserError('no-folder', `${folder} isn't a folder. If it's a zip archive, unzip it first.`)
  if (!isWithin(folder, report.path)) return
  // The roster leaves out the report folder, so it mustn't be a learner's.
  const isEmpty =
    !existsSync(report.path) || withDiskErrors(report.path, () => readdirSync(report.path)).length === 0
  if (dirname(report.path) !== folder || !(isEmpty || report.listOwnedFiles().size > 0))
    throw new UserError(
      'report-in-class',
      `The report folder ${report.path} overlaps the submissions folder. Choose a folder outside ${folder} with --report.`,
    )
}
