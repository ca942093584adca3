import { resolve } from 'node:path'
import { announceProgram } from '../../../../cli/printing/announce-program.ts'
import { withStatus } from '../../../../cli/printing/with-status.ts'
import { openSandbox } from '../../../../cli/programs/open-sandbox.ts'
import { resolveRun } from '../../../../cli/programs/resolve-run.ts'
import { UserError } from '../../../../common/user-error.ts'
import { withDefaultLauncher } from '../../../../course/launcher.ts'
import { allTasks, loadTrack } from '../../../../course/track/load.ts'
import { resolveTask } from '../../../../course/track/resolve-task.ts'
import { requireWorkspace } from '../../../../course/workspace/learner.ts'
import { writeGeneratedFile } from '../../../../course/workspace/user-files.ts'
import type { GradeResult } from '../../../../grading/grade/result.ts'
import { formatPath } from '../../../../render/format/text.ts'
import { parseRunId } from '../../../../report/run-id.ts'
import { bundleProgram, hasChangedSince } from '../../../../runtime/kinds/bundle.ts'
import { findLastGradedTask, loadLastResult, reproduceRun } from '../../../../submission/load-runs.ts'
import { pageMarker } from '../../page.ts'
import { renderReportPage } from '../../report-page.ts'
import { renderReportSection } from '../../report-section.tsx'
import type { ReportInvocation } from './command.ts'

export async function run(invocation: ReportInvocation): Promise<number> {
  const { args, options, context } = invocation
  const { out } = options
  if (out !== undefined && !/\.html?$/i.test(out))
    throw new UserError('no-page', `--out must end in .html, but got "${out}".`)
  const { report, featuredRun, bundle } = await loadResult(invocation)
  const task = resolveTask(report.task, context)
  // A page can be shared, so it has neither the program's absolute path nor the installation's.
  const shared = { ...report, file: formatPath(report.file, context.cwd) }
  const section = withDefaultLauncher(() =>
    renderReportSection({ report: shared, featuredRun, bundle, fileArg: options.file }),
  )
  const html = renderReportPage(`${report.task} ${task.title}`, [section])
  if (options.file === undefined)
    announceProgram({ task, file: report.file, workspace: requireWorkspace(context) }, context)
  const file = resolve(context.cwd, out ?? `${getRunId(args) ?? report.task}.html`)
  writeGeneratedFile(file, html, pageMarker)
  context.print(`Wrote ${formatPath(file, context.cwd)}.`)
  return 0
}

/** Reruns the given run ID, or loads the saved result of the given task. */
async function loadResult(
  invocation: ReportInvocation,
): Promise<Pick<GradeResult, 'report' | 'featuredRun' | 'bundle'>> {
  const { args, options, context } = invocation
  const [name] = args
  if (getRunId(args) !== undefined) return (await resolveRun(invocation)).rerun()
  if (options.file !== undefined)
    throw new UserError('no-run', '--file requires a run ID. `npx workbench grade` lists the failed runs.')
  const workspace = requireWorkspace(context)
  const task =
    name === undefined ? findLastGradedTask(allTasks(loadTrack()), workspace) : resolveTask(name, context)
  const result = task === undefined ? undefined : loadLastResult(task, workspace)
  if (result === undefined)
    throw new UserError(
      'not-graded',
      `Nothing to report yet. First run: npx workbench grade ${task?.number ?? '1.1'}`,
    )
  const { report } = result
  const reproduced =
    result.run &&
    (await withStatus(context, { activity: 'replaying', status: 'Repeating the graded run' }, () =>
      reproduceRun(openSandbox(context), result),
    ))
  if (result.run && !reproduced)
    context.notify(
      "The graded run can't be reproduced, so the report omits it. Grade the program again to include it.",
    )
  else if (hasChangedSince(report.programHash, await bundleProgram(report.file)))
    context.notify('The program has changed since it was graded. The report shows the earlier version.')
  return { report, ...reproduced }
}

function getRunId([name = '']: string[]): string | undefined {
  return parseRunId(name) && name
}
