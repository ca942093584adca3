import { randomInt } from 'node:crypto'
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { version } from '../../../../../package.json'
import { createStatusLine } from '../../../../cli/printing/status-line.ts'
import type { CliContext } from '../../../../cli/process/context.ts'
import { sum } from '../../../../common/collections.ts'
import { formatList } from '../../../../common/format.ts'
import { UserError } from '../../../../common/user-error.ts'
import { defaultSeed, maxSeed } from '../../../../course/track/default-seed.ts'
import { loadTrack } from '../../../../course/track/load.ts'
import { requireTask, requireTasks } from '../../../../course/track/resolve-task.ts'
import { pluralize, sanitize } from '../../../../render/format/text.ts'
import { type GradedClass, gradeClass } from '../../grade-class.ts'
import { parsePoints } from '../../gradebook/gradebook.ts'
import { readMapping } from '../../intake/mapping.ts'
import type { FolderLayout } from '../../intake/roster.ts'
import { readWorksheet } from '../../intake/worksheet.ts'
import { detectIsolation, type Isolation } from '../../isolation/bubblewrap.ts'
import { planClass } from '../../plan-class.ts'
import { parseShard } from '../../records/shard.ts'
import type { ReportFolder } from '../../report-folder.ts'
import { schemeText } from '../../text/class-wording.ts'
import { WorkerLauncher } from '../../worker-launcher.ts'
import type { ClassInvocation } from './command.ts'
import { keepEdits } from './keep-edits.ts'

/** Grades the invocation's folder, and saves an attempt in `report` for each learner and task. `autograde` uses it too. */
export async function gradeIntoReport(
  { args: [folder = ''], options, context }: ClassInvocation,
  report: ReportFolder,
  layout: FolderLayout,
): Promise<GradedClass> {
  const { cwd, signal } = context
  const { tasks, map, seed, cpuLimit, shard, jobs, points = [], worksheets = [] } = options
  const track = loadTrack()
  const findTask = (name: string) => requireTask(track, name, cwd)
  const tempFolder = createTempFolder(context)
  const isolation = await detectIsolation(context.env)
  const { manifest, learners, roster, newcomers } = await planClass({
    folder: resolveSymlinks(resolve(cwd, folder)),
    tasks: tasks?.flatMap((name) => requireTasks(track, name, cwd)),
    mapping: map === undefined ? undefined : readMapping(resolve(cwd, map), findTask),
    worksheets: worksheets.map((file) => readWorksheet(resolve(cwd, file))),
    assignments: options.assignments,
    naming: options.naming,
    points: parsePoints(points, findTask),
    shard: shard === undefined ? undefined : parseShard(shard),
    cpuSeconds: cpuLimit,
    seed,
    drawSeed: () => randomInt(defaultSeed + 1, maxSeed + 1),
    isolation: isolation.kind,
    layout,
    report,
    tempFolder,
    track,
    version,
  })
  checkIsolation(isolation, !options.noRequireIsolation, context)
  keepEdits(report, manifest, context.notify)
  report.begin(manifest)
  if (layout === 'class')
    context.print(
      `Found ${pluralize(roster.learners.length, 'learner')}. Naming scheme: ${schemeText[roster.scheme]}.`,
      '',
    )
  if (newcomers.length > 0) {
    const names = sanitize(formatList(newcomers, 20))
    context.notify(
      `New to this report: ${names}. ` +
        'If one of them already has a row under another name or ID, ' +
        'match the rows with --worksheet (Moodle) or --assignment (Classroom), ' +
        'or rename the submission and start a new report.',
    )
  }
  const workers = new WorkerLauncher({ isolation, tempFolder, cpuSeconds: cpuLimit })
  context.onExit(() => workers.close())
  const onProgress = showProgress(sum(learners.map(({ taskCount }) => taskCount)), context)
  return gradeClass(learners, { manifest, report, workers, tempFolder, jobs, signal, onProgress })
}

function checkIsolation(isolation: Isolation, isRequired: boolean, { notify }: CliContext): void {
  if (isolation.kind === 'bubblewrap') return
  if (isRequired)
    throw new UserError(
      'no-isolation',
      `Nothing was graded, because submissions can't be isolated. ${isolation.reason} ` +
        'In a disposable container, or if you trust every submission, pass --no-require-isolation.',
    )
  notify(
    `Warning: a hostile submission could use the network, read your files, or interfere with other grades. ${isolation.reason}`,
  )
}

/** Like realpath, but the path needn't exist yet. */
export function resolveSymlinks(path: string): string {
  if (existsSync(path)) return realpathSync.native(path)
  return dirname(path) === path ? path : join(resolveSymlinks(dirname(path)), basename(path))
}

/** The folder is deleted when the command exits. */
export function createTempFolder({ onExit }: CliContext): string {
  try {
    const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'workbench-class-')))
    onExit(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
    return folder
  } catch {
    throw new UserError('no-temp-folder', `Can't write to ${tmpdir()}. Set TMPDIR to a writable folder.`, 3)
  }
}

function showProgress(total: number, context: CliContext): () => void {
  if (total === 0) return () => {}
  const { style } = context
  const showStatus = createStatusLine({ ...context, style: { ...style, width: style.width - 1 } })
  const barLength = 40
  let done = 0
  const show = () => {
    const filled = Math.round((done / total) * barLength)
    const bar = style.symbols.bar.done.repeat(filled) + style.symbols.bar.left.repeat(barLength - filled)
    showStatus(done < total ? `${bar} ${done} of ${total} graded` : '')
  }
  show()
  context.onExit(() => showStatus(''))
  return () => {
    done++
    show()
  }
}
