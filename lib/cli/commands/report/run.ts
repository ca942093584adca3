import { existsSync, statSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { loadTrack } from '../../../course/track/load.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { requireWorkspace } from '../../../course/workspace/learner.ts'
import { writeGeneratedFile } from '../../../course/workspace/user-files.ts'
import type { GradeResult } from '../../../grading/grade/grade.ts'
import { isPlanFilePath } from '../../../grading/playground/plan-file.ts'
import { parseRunId } from '../../../grading/report/run-id.ts'
import { findLastGradedTask, getGradedTime, loadLastResult } from '../../../grading/submission/load-runs.ts'
import { bundleProgram, hashBundle } from '../../../runtime/build/bundle.ts'
import type { Bundle } from '../../../runtime/program/source-location.ts'
import { UserError } from '../../../simulator/protocol/user-error.ts'
import { formatPath } from '../../../ui/format/text.ts'
import { pageMarker } from '../../../ui/html/page.ts'
import { renderPlaygroundPage } from '../../../ui/html/playground-page.ts'
import { renderReportPage } from '../../../ui/html/report-page.ts'
import { renderReportSection } from '../../../ui/html/report-section.tsx'
import { resolvePlanFile } from '../../programs/resolve-plan-file.ts'
import { resolveRun } from '../../programs/resolve-run.ts'
import type { ReportInvocation } from './command.ts'

export async function run(invocation: ReportInvocation): Promise<number> {
  const { args, options, context } = invocation
  const { out } = options
  if (out !== undefined && !/\.html?$/i.test(out))
    throw new UserError('no-page', `--out must end in .html, but got "${out}".`)
  const { html, name } = await (isPlanFilePath(args[0] ?? '') ? renderPlanFile : renderResult)(invocation)
  const file = resolve(context.cwd, out ?? `${name}.html`)
  writeGeneratedFile(file, html, pageMarker)
  context.print(`Wrote ${formatPath(file, context.cwd)}.`)
  return 0
}

type NamedPage = { html: string; name: string }

async function renderPlanFile(invocation: ReportInvocation): Promise<NamedPage> {
  const { id, task, rerun } = await resolvePlanFile(invocation)
  const { featuredRun: trace, bundle } = await rerun()
  if (trace === undefined)
    throw new UserError('no-run', `Can't run ${id} because the program doesn't build. Grade it to see why.`)
  const html = renderPlaygroundPage({ title: `${task.number} ${task.title}`, trace, bundle })
  return { html, name: basename(id).replace(/(\.plan)?\.json$/i, '') }
}

async function renderResult(invocation: ReportInvocation): Promise<NamedPage> {
  const { args, options, context } = invocation
  const { report, featuredRun, bundle } = await loadResult(invocation)
  const { title } = resolveTask(report.task, context)
  const html = renderReportPage(`${report.task} ${title}`, [
    renderReportSection({ report, featuredRun, bundle, fileArg: options.file }),
  ])
  return { html, name: getRunId(args) ?? report.task }
}

/** Reruns the given run ID, or loads the saved result of the given task. */
async function loadResult(
  invocation: ReportInvocation,
): Promise<Pick<GradeResult, 'report' | 'featuredRun'> & { bundle: Bundle | undefined }> {
  const { args, options, context } = invocation
  const [name] = args
  if (getRunId(args) !== undefined) {
    const result = await (await resolveRun(invocation)).rerun()
    const bundled = await bundleProgram(result.report.file)
    const isSame = bundled.kind === 'built' && hashBundle(bundled) === result.report.programHash
    return { ...result, bundle: isSame ? bundled.bundle : undefined }
  }
  if (options.file !== undefined)
    throw new UserError('no-run', '--file requires a run ID. `npx workbench grade` lists the failed runs.')
  const workspace = requireWorkspace(context)
  const task =
    name === undefined ? findLastGradedTask(loadTrack().tasks, workspace) : resolveTask(name, context).number
  const result = task === undefined ? undefined : loadLastResult(task, workspace)
  if (result === undefined)
    throw new UserError(
      'not-graded',
      `Nothing to report yet. First run: npx workbench grade ${task ?? '1.1'}`,
    )
  const { file, programHash } = result.report
  const bundled = await bundleProgram(file)
  const bundle = bundled.kind === 'built' ? bundled.bundle : undefined
  if (hashBundle(bundled) !== programHash)
    context.notify(
      'The program has changed since it was graded. The report shows the earlier version, without its source.',
    )
  // The hash ignores comments and formatting, but they move the lines that the steps cite.
  else if (bundle && isEditedAfter(bundle, getGradedTime(result.report.task, workspace) ?? 0))
    context.notify('The program was edited after it was graded. Grade it again to include its source.')
  else return { ...result, bundle }
  return { ...result, bundle: undefined }
}

function isEditedAfter({ file, sourceMap }: Bundle, timeMs: number): boolean {
  return sourceMap.sources
    .map((source) => resolve(dirname(file), source))
    .some((path) => existsSync(path) && statSync(path).mtimeMs > timeMs)
}

function getRunId([name = '']: string[]): string | undefined {
  return parseRunId(name) && name
}
