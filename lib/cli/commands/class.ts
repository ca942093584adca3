import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { version } from '../../../package.json'
import { type ClassJob, gradeClass } from '../../class/grade-class.ts'
import { readMapping } from '../../class/mapping.ts'
import { mergeShards } from '../../class/merge.ts'
import { planClass } from '../../class/plan-class.ts'
import type { ClassManifest } from '../../class/records.ts'
import { ReportFolder } from '../../class/report-folder.ts'
import { parseShard } from '../../class/shard.ts'
import { writeClassReport } from '../../page/class-report.ts'
import { section } from '../../page/section.ts'
import { UserError } from '../../protocol/user-error.ts'
import { ConfinedBuilder } from '../../sandbox/confined/builder.ts'
import { hasGoToolchain } from '../../sandbox/go/build.ts'
import { loadTrack } from '../../track/load.ts'
import { packageRoot } from '../../track/root.ts'
import { classText } from '../../view/class/class-text.ts'
import { clip, showPath } from '../../view/text.ts'
import type { Call } from '../command.ts'
import type { Context } from '../context.ts'
import { defaultSeed } from '../grading.ts'
import { openSandbox } from '../open-sandbox.ts'
import { requireTask } from '../requested-task.ts'
import { blamedLines } from '../results-for-programs.ts'

export async function run({ args, options, context }: Call): Promise<number> {
  const { cwd, signal } = context
  const openReport = (name: string) => new ReportFolder(resolveSymlinks(resolve(cwd, name)))
  const report = openReport(options.report ?? 'class-report')
  const [first = '', ...rest] = args
  if (first === 'merge') return publish(report, mergeShards(rest.map(openReport), report), context)
  if (rest.length > 0)
    throw new UserError('one-folder', 'Name one folder that has a folder or a file for each learner.')
  const shard = parseShard(options.shard ?? '1/1')
  if (shard === undefined)
    throw new UserError(
      'no-shard',
      `"${options.shard}" isn't a shard. For the third of eight, use --shard 3/8.`,
    )

  const track = loadTrack(packageRoot())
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
  const builder = new ConfinedBuilder(join(packageRoot(), 'dist'), tempFolder)
  context.atEnd(() => builder.close())
  const sandbox = openSandbox(context)
  const onProgress = showProgress(submissions.length, context)
  await gradeClass(submissions, { manifest, report, builder, sandbox, signal, render, onProgress })
  const exitCode = publish(report, manifest, context)
  const needsGo = submissions.some((one) => one.kind === 'program' && one.program.file.endsWith('.go'))
  if (needsGo && !(await hasGoToolchain()))
    throw new UserError(
      'no-go',
      "Go submissions weren't graded: `go` isn't on your PATH. Install it from https://go.dev/dl and run this command again.",
    )
  return exitCode
}

/** Writes and prints the report, and returns the exit code. */
function publish(report: ReportFolder, manifest: ClassManifest, context: Context): number {
  const overview = writeClassReport(report, manifest)
  context.print(...classText(overview, context.pen), '')
  context.print(`Report: ${showPath(join(report.path, 'index.html'), context.cwd)}`)
  return overview.learners.some(({ standings }) => standings.some(({ kind }) => kind === 'broke')) ? 3 : 0
}

const render: ClassJob['render'] = async (graded, title, file) => {
  const exhibit = graded.report.verdict === 'passed' ? undefined : graded.exhibit
  return {
    lines: await blamedLines(graded),
    section: section({ title, report: { ...graded.report, file }, exhibit }),
  }
}

/** Like realpath, but the path needn't exist yet. */
function resolveSymlinks(path: string): string {
  if (existsSync(path)) return realpathSync.native(path)
  return dirname(path) === path ? path : join(resolveSymlinks(dirname(path)), basename(path))
}

function createTempFolder({ atEnd }: Context): string {
  try {
    const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'workbench-class-')))
    atEnd(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
    return folder
  } catch {
    throw new UserError('no-temp-folder', `Can't write to ${tmpdir()}. Set TMPDIR to a writable folder.`, 3)
  }
}

function showProgress(total: number, { messagesOnTerminal, pen, tell, atEnd }: Context): () => void {
  if (!messagesOnTerminal || total === 0) return () => {}
  let done = 0
  const show = () => {
    const filled = Math.round((done / total) * barLength)
    const bar = pen.symbols.bar.done.repeat(filled) + pen.symbols.bar.left.repeat(barLength - filled)
    const line = clip(`${bar} ${done} of ${total} graded`, pen.width - 1, pen.symbols.ellipsis)
    tell(clearLine + (done < total ? line : ''))
  }
  show()
  atEnd(() => tell(clearLine))
  return () => {
    done++
    show()
  }
}

const barLength = 40
const clearLine = '\r\u001b[J'
