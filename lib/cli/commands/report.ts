import { resolve } from 'node:path'
import { loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { GradeResult } from '../../grading/grade/grade.ts'
import { parseRunId } from '../../grading/grade/run-id.ts'
import { bundleProgram, hashBundle } from '../../runtime/sandbox/bundle.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderPage } from '../../ui/html/page.ts'
import { renderReportSection } from '../../ui/html/report-section.ts'
import { formatPath } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import { requireWorkspace } from '../learner.ts'
import { resolveRun } from '../resolve-run.ts'
import { resolveTask } from '../resolve-task.ts'
import { findLastGradedTask, loadLastResult } from '../saved-runs.ts'
import { writeGeneratedFile } from '../user-files.ts'

export async function run(call: Invocation): Promise<number> {
  const { options, context } = call
  const { out } = options
  if (out !== undefined && !/\.html?$/i.test(out)) throw new UserError('no-page', notAPage(out))
  const { report, featuredRun } = await requested(call)
  const { title } = resolveTask(report.task, context)
  const html = renderPage(pageTitle, [
    renderReportSection({ title, report, featuredRun, fileArg: options.file }),
  ])
  const file = resolve(context.cwd, out ?? `${idOf(call.args) ?? report.task}.html`)
  writeGeneratedFile(file, html, marker)
  context.print(`Wrote ${formatPath(file, context.cwd)}.`)
  return 0
}

/** A run is run again for its verdict; of a task it is what the last grading kept. */
async function requested(call: Invocation): Promise<Pick<GradeResult, 'report' | 'featuredRun'>> {
  const { args, options, context } = call
  const [name] = args
  if (idOf(args) !== undefined) return (await resolveRun(call)).rerun()
  if (options.file !== undefined) throw new UserError('no-run', whichRun(options.file))
  const workspace = requireWorkspace(context)
  const task =
    name === undefined
      ? findLastGradedTask(loadTrack(findPackageRoot()).tasks, workspace)
      : resolveTask(name, context).number
  const result = task === undefined ? undefined : loadLastResult(task, workspace)
  if (result === undefined) throw new UserError('not-graded', notGraded(task))
  const { file, programHash } = result.report
  if (hashBundle(await bundleProgram(file)) !== programHash) context.notify(hasChanged)
  return result
}

/** The id of the run that was asked for, if it was not a task. */
function idOf([name = '']: string[]): string | undefined {
  return parseRunId(name) && name
}

const pageTitle = 'Gossip Workbench'
/** Every report contains this, including reports from earlier versions. */
const marker = `<link rel="icon" href="data:,">\n<title>${pageTitle}</title>`
const notAPage = (out: string) => `"${out}" should end in .html, because the report is an HTML page.`
const notGraded = (task = '1.1') =>
  `There is no grading to show yet. Grade your program first: npx workbench grade ${task}`
const whichRun = (file: string) =>
  `Say which run of ${file} to show; \`npx workbench grade\` names those that failed.`
const hasChanged = 'The program has changed since it was graded; the page shows it as it was.'
