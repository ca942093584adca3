import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { version } from '../../../../package.json'
import { UserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { requireTask } from '../../../course/track/resolve-task.ts'
import { gradeClass } from '../../../grading/class/grade-class.ts'
import { parsePoints } from '../../../grading/class/gradebook.ts'
import { readMapping } from '../../../grading/class/mapping.ts'
import { mergeShards } from '../../../grading/class/merge.ts'
import { planClass } from '../../../grading/class/plan-class.ts'
import type { ClassManifest } from '../../../grading/class/records.ts'
import { ReportFolder } from '../../../grading/class/report-folder.ts'
import { parseShard } from '../../../grading/class/shard.ts'
import { WorkerLauncher } from '../../../grading/class/worker-launcher.ts'
import { defaultSeed } from '../../../grading/submission/grade-submission.ts'
import { hasGoToolchain } from '../../../runtime/build/go-build.ts'
import { detectIsolation, type Isolation } from '../../../runtime/isolation/bubblewrap.ts'
import { formatPath } from '../../../ui/format/text.ts'
import { renderClassOverview } from '../../../ui/text/report/class-text.ts'
import { writeClassReport } from '../../../ui/write-class-report.ts'
import { createStatusLine } from '../../printing/status-line.ts'
import type { CliContext } from '../../process/context.ts'
import type { ClassInvocation } from './command.ts'

export async function run(invocation: ClassInvocation): Promise<number> {
  const [first, ...others] = invocation.args
  if (first === 'merge') return merge({ ...invocation, args: others })
  if (others.length > 0)
    throw new UserError('one-folder', 'Specify one folder, with a subfolder or file for each learner.')
  return gradeFolder(invocation)
}

async function merge({ args, options, context }: ClassInvocation): Promise<number> {
  const { cwd, signal } = context
  const { report: reportName, points: pointValues = [], ...others } = options
  if (Object.values(others).some((value) => value !== undefined))
    throw new UserError(
      'merge-options',
      '`class merge` takes only --report and --points. Use the other options when you grade the shards.',
    )
  const report = openReport(cwd, reportName)
  const track = loadTrack()
  const points = parsePoints(pointValues, (name) => requireTask(track, name, cwd))
  const shards = args.map((name) => openReport(cwd, name))
  return publish(report, await mergeShards(shards, report, { points, signal }), context)
}

async function gradeFolder({ args: [folder = ''], options, context }: ClassInvocation): Promise<number> {
  const { cwd, signal } = context
  const { tasks, map, seed, cpuLimit, requireIsolation, shard, jobs, points = [] } = options
  const report = openReport(cwd, options.report)
  const track = loadTrack()
  const findTask = (name: string) => requireTask(track, name, cwd)
  const tempFolder = createTempFolder(context)
  const isolation = await detectIsolation(context.env)
  const { manifest, submissions } = await planClass({
    folder: resolveSymlinks(resolve(cwd, folder)),
    tasks: tasks?.map(findTask),
    mapping: map === undefined ? [] : readMapping(resolve(cwd, map), findTask),
    points: parsePoints(points, findTask),
    shard: shard === undefined ? undefined : parseShard(shard),
    cpuSeconds: cpuLimit,
    seed: seed ?? defaultSeed,
    isolation: isolation.kind,
    report,
    tempFolder,
    track,
    version,
  })
  checkIsolation(isolation, requireIsolation === true, context)
  report.begin(manifest)
  const workers = new WorkerLauncher({ isolation, tempFolder, seed: manifest.seed, cpuSeconds: cpuLimit })
  context.onExit(() => workers.close())
  const onProgress = showProgress(submissions.length, context)
  await gradeClass(submissions, { manifest, report, workers, tempFolder, jobs, signal, onProgress })
  const exitCode = await publish(report, manifest, context)
  if (seed === undefined)
    context.print('This run used the seed that learners practice with. Choose your own with --seed.')
  const needsGo = submissions.some((entry) => entry.kind === 'program' && entry.program.file.endsWith('.go'))
  if (needsGo && !(await hasGoToolchain()))
    throw new UserError(
      'no-go',
      "Go submissions weren't graded: `go` isn't on your PATH. Install it from https://go.dev/dl and run this command again.",
    )
  return exitCode
}

function openReport(cwd: string, name = 'class-report'): ReportFolder {
  return new ReportFolder(resolveSymlinks(resolve(cwd, name)))
}

/** Writes and prints the report, and returns the exit code. */
async function publish(report: ReportFolder, manifest: ClassManifest, context: CliContext): Promise<number> {
  const overview = await writeClassReport(report, manifest, context.signal)
  // A large class can have more lines than a call can have arguments.
  for (const line of renderClassOverview(overview, context.style)) context.print(line)
  context.print('', `Report: ${formatPath(join(report.path, 'index.html'), context.cwd)}`)
  return overview.learners.some(({ standings }) => standings.some(({ kind }) => kind === 'broke')) ? 3 : 0
}

function checkIsolation(isolation: Isolation, isRequired: boolean, { notify }: CliContext): void {
  if (isolation.kind === 'bubblewrap') return
  if (isRequired)
    throw new UserError(
      'no-isolation',
      `Nothing was graded, because --require-isolation is set. ${isolation.reason}`,
    )
  notify(
    `Warning: a hostile submission could use the network, read your files, or interfere with other grades. ${isolation.reason}`,
  )
}

/** Like realpath, but the path needn't exist yet. */
function resolveSymlinks(path: string): string {
  if (existsSync(path)) return realpathSync.native(path)
  return dirname(path) === path ? path : join(resolveSymlinks(dirname(path)), basename(path))
}

function createTempFolder({ onExit }: CliContext): string {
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
