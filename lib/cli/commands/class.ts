import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { version } from '../../../package.json'
import { withDefaultLauncher } from '../../course/launcher.ts'
import { loadTrack } from '../../course/track/load.ts'
import { requireTask } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { type ClassJob, gradeClass } from '../../grading/class/grade-class.ts'
import { readMapping } from '../../grading/class/mapping.ts'
import { mergeShards } from '../../grading/class/merge.ts'
import { planClass } from '../../grading/class/plan-class.ts'
import type { ClassManifest } from '../../grading/class/records.ts'
import { ReportFolder } from '../../grading/class/report-folder.ts'
import { parseShard } from '../../grading/class/shard.ts'
import { defaultSeed } from '../../grading/submission/grade-submission.ts'
import { ConfinedBuilder } from '../../runtime/sandbox/confined/builder.ts'
import { hasGoToolchain } from '../../runtime/sandbox/go/build.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { writeClassReport } from '../../ui/html/class-report.ts'
import { renderReportSection } from '../../ui/html/report-section.tsx'
import { renderClassOverview } from '../../ui/text/class/class-text.ts'
import { formatPath } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { openSandbox } from '../open-sandbox.ts'
import { createStatusLine } from '../status-line.ts'

export async function run({ args, options, context }: Invocation): Promise<number> {
  const { cwd, signal } = context
  const openReport = (name: string) => new ReportFolder(resolveSymlinks(resolve(cwd, name)))
  const report = openReport(options.report ?? 'class-report')
  const [first = '', ...rest] = args
  if (first === 'merge' && (options.tasks ?? options.map ?? options.shard ?? options.seed) !== undefined)
    throw new UserError(
      'merge-options',
      '`class merge` takes only --report. Use the other options when you grade the shards.',
    )
  if (first === 'merge') return publish(report, mergeShards(rest.map(openReport), report), context)
  if (rest.length > 0)
    throw new UserError('one-folder', 'Specify one folder, with a subfolder or file for each learner.')
  const shard = parseShard(options.shard ?? '1/1')
  if (shard === undefined)
    throw new UserError(
      'no-shard',
      `"${options.shard}" isn't a shard. For the third of eight, use --shard 3/8.`,
    )

  const track = loadTrack()
  const findTask = (name: string) => requireTask(track, name, cwd)
  const tempFolder = createTempFolder(context)
  const { manifest, submissions } = await planClass({
    folder: resolveSymlinks(resolve(cwd, first)),
    tasks: options.tasks?.map(findTask),
    mapping: options.map === undefined ? [] : readMapping(resolve(cwd, options.map), findTask),
    seed: options.seed ?? defaultSeed,
    report,
    tempFolder,
    track,
    version,
    shard,
  })
  report.begin(manifest)
  const builder = new ConfinedBuilder(join(findPackageRoot(), 'dist'), tempFolder)
  context.onExit(() => builder.close())
  const sandbox = openSandbox(context)
  const onProgress = showProgress(submissions.length, context)
  await gradeClass(submissions, { manifest, report, builder, sandbox, signal, render, onProgress })
  const exitCode = publish(report, manifest, context)
  const needsGo = submissions.some((entry) => entry.kind === 'program' && entry.program.file.endsWith('.go'))
  if (needsGo && !(await hasGoToolchain()))
    throw new UserError(
      'no-go',
      "Go submissions weren't graded: `go` isn't on your PATH. Install it from https://go.dev/dl and run this command again.",
    )
  return exitCode
}

/** Writes and prints the report, and returns the exit code. */
function publish(report: ReportFolder, manifest: ClassManifest, context: CliContext): number {
  const overview = writeClassReport(report, manifest)
  context.print(...renderClassOverview(overview, context.style), '')
  context.print(`Report: ${formatPath(join(report.path, 'index.html'), context.cwd)}`)
  return overview.learners.some(({ standings }) => standings.some(({ kind }) => kind === 'broke')) ? 3 : 0
}

const render: ClassJob['render'] = async (result, title, file, bundle) => {
  const featuredRun = result.report.verdict === 'passed' ? undefined : result.featuredRun
  return {
    section: withDefaultLauncher(() =>
      renderReportSection({ title, report: { ...result.report, file }, featuredRun, bundle }),
    ),
  }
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
