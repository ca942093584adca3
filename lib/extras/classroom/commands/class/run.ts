import { join, resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import type { CliContext } from '../../../../cli/process/context.ts'
import { formatList } from '../../../../common/format.ts'
import { supportedGo } from '../../../../common/go-version.ts'
import { UserError } from '../../../../common/user-error.ts'
import { loadTrack } from '../../../../course/track/load.ts'
import { requireTask } from '../../../../course/track/resolve-task.ts'
import { formatPath, pluralize, sanitize } from '../../../../render/format/text.ts'
import { gradebookFile } from '../../gradebook/columns.ts'
import { parsePoints } from '../../gradebook/gradebook.ts'
import { checkCsvSize } from '../../intake/csv.ts'
import { listPhantoms } from '../../intake/export-names.ts'
import { listLookalikes } from '../../intake/lookalikes.ts'
import { readWorksheet } from '../../intake/worksheet.ts'
import { mergeShards } from '../../merge.ts'
import type { ClassManifest } from '../../records/records.ts'
import { listCanvasFiles, ReportFolder } from '../../report-folder.ts'
import { lockReport } from '../../report-lock.ts'
import { renderClassOverview } from '../../text/class-text.ts'
import type { ClassInvocation } from './command.ts'
import { gradeIntoReport, resolveSymlinks } from './grade-folder.ts'
import { addShardEdits, keepEdits, keepShardEdits, type ShardCell } from './keep-edits.ts'
import { writeClassReport } from './write-report.ts'

export async function run(invocation: ClassInvocation): Promise<number> {
  const [first, ...others] = invocation.args
  if (first === 'merge') return merge({ ...invocation, args: others })
  if (others.length > 0)
    throw new UserError('one-folder', 'Specify one folder, with a subfolder or file for each learner.')
  return gradeFolder(invocation)
}

async function merge({ args, options, context }: ClassInvocation): Promise<number> {
  const { cwd, signal } = context
  const { report: reportName, points: pointValues = [], worksheets = [], ...others } = options
  if (Object.values(others).some((value) => value !== undefined))
    throw new UserError(
      'merge-options',
      '`class merge` takes only --report, --points and --worksheet. Use the other options when you grade the shards.',
    )
  const track = loadTrack()
  const points = parsePoints(pointValues, (name) => requireTask(track, name, cwd))
  const shards = args.map((name) => new ReportFolder(resolveSymlinks(resolve(cwd, name))))
  for (const { path } of shards) checkCsvSize(join(path, gradebookFile))
  const sheets = worksheets.map((file) => readWorksheet(resolve(cwd, file)))
  const report = await openReport(context, reportName)
  const shardEdits: ShardCell[][] = []
  const manifest = await mergeShards(shards, report, { points, worksheets: sheets, signal }, async (next) => {
    // Two merges must take the shards' locks in the same order, or each could wait for the other.
    for (const shard of shards.toSorted((a, b) => (a.path < b.path ? -1 : 1)))
      shardEdits.push(
        await keepShardEdits(shard, next, context.notify, () => openReport(context, shard.path)),
      )
    keepEdits(report, next, context.notify)
  })
  for (const { learner, column, kept, ignored } of addShardEdits(report, manifest, shardEdits.flat()))
    context.notify(
      sanitize(
        `For ${learner}, ${column}, you typed "${kept}" in the merged gradebook and "${ignored}" in a shard's. The first counts.`,
      ),
    )
  return publish(report, manifest, context)
}

async function gradeFolder(invocation: ClassInvocation): Promise<number> {
  const { options, context } = invocation
  const report = await openReport(context, options.report)
  const { manifest, hasBroken } = await gradeIntoReport(invocation, report, 'class')
  const exitCode = await publish(report, manifest, context)
  // The recipes skip the merge if a shard fails, so a gap that an earlier run left doesn't fail one.
  return manifest.shard && !hasBroken ? 0 : exitCode
}

function openReport(
  { cwd, signal, notify, onExit }: CliContext,
  name = 'class-report',
): Promise<ReportFolder> {
  const path = resolveSymlinks(resolve(cwd, name))
  // Taking the lock changes the folder, so a report that is too large or in a newer format is rejected first.
  new ReportFolder(path).readManifest()
  checkCsvSize(join(path, gradebookFile))
  const onWait = () =>
    notify(`Waiting for another run's lock on ${formatPath(path, cwd)}. Press Ctrl-C to cancel.`)
  return lockReport(path, { signal, onWait, onExit })
}

/** Writes and prints the report, and returns the exit code. */
async function publish(report: ReportFolder, manifest: ClassManifest, context: CliContext): Promise<number> {
  // Each learner's pages become garbage at once, and V8 would let the heap grow to four times the live data.
  setFlagsFromString('--heap-growing-percent=50')
  const overview = await writeClassReport(report, manifest, context.signal, (message) =>
    context.notify(sanitize(message)),
  )
  // A large class can have more lines than a call can have arguments.
  for (const line of renderClassOverview(overview, context.style)) context.print(line)
  context.print('', `Report: ${formatPath(join(report.path, 'index.html'), context.cwd)}`)
  const canvasFiles = [...listCanvasFiles(manifest).values()]
  if (canvasFiles.length > 0 && manifest.entries.some(({ account }) => account?.platform === 'canvas'))
    context.print(`Import into Canvas: ${formatList(canvasFiles)}`)
  const kinds = overview.learners.flatMap(({ standings }) => standings.map(({ kind }) => kind))
  const goCount = kinds.filter((kind) => kind === 'needs-go').length
  if (goCount > 0)
    context.notify(
      `Warning: the gradebook is blank for ${pluralize(goCount, 'Go submission')}, ` +
        `because the grading machine lacks either a module or a working ${supportedGo} (https://go.dev/dl). ` +
        'The report says which. Install it and grade again.',
    )
  for (const name of listPhantoms(manifest.entries))
    context.notify(
      `Warning: "${name}" may not be a learner, because the report also has a row for each of that name's files. ` +
        'To remove the wrong rows, grade each export into a new report folder.',
    )
  const lookalikes = listLookalikes(manifest).map(([a, b]) => `"${a}" / "${b}"`)
  if (lookalikes.length > 0) {
    const pairs = sanitize(formatList(lookalikes, 20))
    context.notify(
      `Warning: two rows may be one person: ${pairs}. They were graded separately. ` +
        'If they are one person, type the right grades into one of the rows.',
    )
  }
  return kinds.includes('broke') ? 3 : 0
}
