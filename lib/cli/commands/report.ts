import { resolve } from 'node:path'
import type { Graded } from '../../grade/grade.ts'
import { parseRunId } from '../../grade/run-id.ts'
import { page } from '../../page/page.ts'
import { section } from '../../page/section.ts'
import { UserError } from '../../protocol/user-error.ts'
import { bundleProgram, hashOf } from '../../sandbox/bundle.ts'
import { loadTrack } from '../../track/load.ts'
import { packageRoot } from '../../track/root.ts'
import { showPath } from '../../view/text.ts'
import type { Call } from '../command.ts'
import { keptResult, lastGraded } from '../kept-runs.ts'
import { requireWorkspace } from '../learner.ts'
import { requestedRun } from '../requested-run.ts'
import { requestedTask } from '../requested-task.ts'
import { writeGeneratedFile } from '../user-files.ts'

export async function run(call: Call): Promise<number> {
  const { options, context } = call
  const { out } = options
  if (out !== undefined && !/\.html?$/i.test(out)) throw new UserError('no-page', notAPage(out))
  const { report, exhibit } = await requested(call)
  const { title } = requestedTask(report.task, context)
  const html = page(pageTitle, [section({ title, report, exhibit, named: options.file })])
  const file = resolve(context.cwd, out ?? `${idOf(call.args) ?? report.task}.html`)
  writeGeneratedFile(file, html, marker)
  context.print(`Wrote ${showPath(file, context.cwd)}.`)
  return 0
}

/** A run is run again for its verdict; of a task it is what the last grading kept. */
async function requested(call: Call): Promise<Pick<Graded, 'report' | 'exhibit'>> {
  const { args, options, context } = call
  const [name] = args
  if (idOf(args) !== undefined) return (await requestedRun(call)).runAgain()
  if (options.file !== undefined) throw new UserError('no-run', whichRun(options.file))
  const workspace = requireWorkspace(context)
  const task =
    name === undefined
      ? lastGraded(loadTrack(packageRoot()).tasks, workspace)
      : requestedTask(name, context).number
  const result = task === undefined ? undefined : keptResult(task, workspace)
  if (result === undefined) throw new UserError('not-graded', notGraded(task))
  const { file, programHash } = result.report
  if (hashOf(await bundleProgram(file)) !== programHash) context.say(hasChanged)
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
