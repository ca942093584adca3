import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { version } from '../../../../package.json'
import { UserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { requireTask } from '../../../course/track/resolve-task.ts'
import { gradeClass } from '../../../grading/class/grade-class.ts'
import { readMapping } from '../../../grading/class/mapping.ts'
import { planClass } from '../../../grading/class/plan-class.ts'
import { ReportFolder } from '../../../grading/class/report-folder.ts'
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

export async function run({ args: [folder = ''], options, context }: ClassInvocation): Promise<number> {
  const { cwd, signal } = context
  const { tasks, map, seed, cpuLimit, requireIsolation } = options
  const report = new ReportFolder(resolveSymlinks(resolve(cwd, options.report ?? 'class-report')))
  const track = loadTrack()
  const findTask = (name: string) => requireTask(track, name, cwd)
  const tempFolder = createTempFolder(context)
  const isolation = await detectIsolation(context.env)
  const { manifest, submissions } = await planClass({
    folder: resolveSymlinks(resolve(cwd, folder)),
    tasks: tasks?.map(findTask),
    mapping: map === undefined ? [] : readMapping(resolve(cwd, map), findTask),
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
  await gradeClass(submissions, { manifest, report, workers, tempFolder, signal, onProgress })
  const overview = writeClassReport(report, manifest)
  context.print(...renderClassOverview(overview, context.style), '')
  context.print(`Report: ${formatPath(join(report.path, 'index.html'), cwd)}`)
  const needsGo = submissions.some((entry) => entry.kind === 'program' && entry.program.file.endsWith('.go'))
  if (needsGo && !(await hasGoToolchain()))
    throw new UserError(
      'no-go',
      "Go submissions weren't graded: `go` isn't on your PATH. Install it from https://go.dev/dl and run this command again.",
    )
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
