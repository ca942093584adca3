import { explainFailure } from '../../../analysis/explain/explain.ts'
import { listTimeline } from '../../../analysis/explain/timeline.ts'
import { UserError } from '../../../common/user-error.ts'
import { findTask } from '../../../course/track/find.ts'
import { findAnswer } from '../../../course/track/find-answer.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { resolveSubmission } from '../../../course/workspace/submission.ts'
import { isPlanFilePath } from '../../../playground/play/plan-file.ts'
import { isFailedOutcome } from '../../../playground/play/replay-plan.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { joinParagraphs } from '../../../render/format/text.ts'
import { renderExplanation } from '../../../render/pictures/explanation/explanation.ts'
import { renderTimeline } from '../../../render/pictures/explanation/timeline.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import { renderFullReport } from '../../../render/print/brief-report.ts'
import { renderLogs } from '../../../render/print/logs-text.ts'
import { renderPlanReplay } from '../../../render/print/plan-replay.ts'
import { renderPrintedTable } from '../../../render/print/printed-table.ts'
import {
  renderProblemOutcome,
  renderProblemTable,
  toDemonstrationStyle,
} from '../../../render/print/task-overview.ts'
import { createViewer } from '../../../render/viewer/viewer-state.ts'
import { createCrashCheck } from '../../../report/crash-check.ts'
import { findLeadingCheck, type Report } from '../../../report/report.ts'
import { Run } from '../../../rules/checks/run.ts'
import { runBundle } from '../../../rules/grader/run-plans.ts'
import type { Bundle } from '../../../runtime/program/bundle.ts'
import { withLibraryLogs } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { findLastFailure, findLastStarMiss } from '../../../submission/load-runs.ts'
import { withStatus } from '../../printing/with-status.ts'
import { getExitCode } from '../../process/exit-code.ts'
import { loadProblem } from '../../programs/load-problem.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import { resolvePlanFile } from '../../programs/resolve-plan-file.ts'
import { resolveRun } from '../../programs/resolve-run.ts'
import type { ReplayInvocation } from './command.ts'
import { inspectReplay } from './inspect.ts'

export async function run(invocation: ReplayInvocation): Promise<number> {
  const { args, options, context } = invocation
  const inspectOption = (['node', 'at', 'port'] as const).find((name) => options[name] !== undefined)
  if (inspectOption !== undefined && !options.inspect)
    throw new UserError('needs-inspect', `--${inspectOption} applies only to the debugger. Add --inspect.`)
  if (isPlanFilePath(args[0] ?? '')) return replayPlanFile(invocation)
  const [, problemTask] = /^(.+)-problem$/.exec(args[0] ?? '') ?? []
  if (problemTask !== undefined) return replayProblem(problemTask, invocation)
  const resolved = await resolveRun({ ...invocation, args: [findRunId(invocation)] })
  const { report, featuredRun, bundle } = await (options.inspect
    ? inspectReplay(resolved, invocation)
    : resolved.rerun())
  if (featuredRun) await printDetails(report.task, featuredRun, invocation, bundle)
  const table = featuredRun ? renderTable(report, featuredRun, context.style) : []
  if (table.length > 0) context.print(...table, '')
  // A run that was shrunk for a star isn't judged by the other checks.
  const checks = report.checks.filter(({ status }) => options.star === undefined || status !== 'skipped')
  context.print(
    ...renderFullReport(
      { ...report, checks },
      {
        ...context.style,
        base: context.cwd,
        fileArg: options.file,
        height: context.height,
      },
    ),
  )
  return getExitCode([report])
}

/** Returns the argument or, if that names a task, the ID of the run in which its last grading failed or missed the star. */
function findRunId({ args: [name = ''], options: { star, file }, context }: ReplayInvocation): string {
  const task = findTask(loadTrack(), name, context.cwd)
  if (task === undefined) return name
  const workspace = locateWorkspace(context.cwd)
  const other = file === undefined ? undefined : resolveSubmission(task, file, context)
  if (star !== undefined) {
    const missed = workspace && findLastStarMiss(task, workspace, star, other)
    if (missed !== undefined) return missed
    throw new UserError(
      'no-failure',
      `Task ${task.number} has no saved run that missed the star "${star}". A passing grading prints the command for each missed star.`,
    )
  }
  const id = workspace && findLastFailure(task, workspace, other)
  if (id !== undefined) return id
  throw new UserError(
    'no-failure',
    `Task ${task.number} has no failed run to replay for ${file ?? 'its current program'}. Grade it in a workspace first, or name another program with --file.`,
  )
}

function renderTable(report: Report, trace: Trace, style: RenderOptions): string[] {
  const check = createCrashCheck(report, trace) ?? findLeadingCheck(report)
  return renderPrintedTable(createViewer(trace, check, { explanation: report.explanation }), style)
}

/** The run is expected to fall short, so this succeeds. */
async function replayProblem(name: string, invocation: ReplayInvocation): Promise<number> {
  const { options, context } = invocation
  const style = toDemonstrationStyle(context.style)
  if (options.inspect || options.file !== undefined)
    throw new UserError(
      'problem-options',
      "A task's problem runs an earlier program, so --file and --inspect don't apply.",
    )
  const task = resolveTask(name, context)
  const problem = await loadProblem(task, locateWorkspace(context.cwd), openSandbox(context))
  const { trace, failure } = problem
  await printDetails(task.number, trace, invocation)
  const table = problem.example
    ? renderProblemTable(problem, style)
    : renderPrintedTable(createViewer(trace, failure), style)
  const explanation = renderExplanation(explainFailure(failure, new Run(trace)), style, {
    hasHeadline: false,
  })
  context.print(
    ...joinParagraphs([renderProblemOutcome(problem, style), table, explanation]),
    ...renderAnswer(findAnswer({ kind: 'problem', task: task.number }), style),
  )
  return 0
}

async function replayPlanFile(invocation: ReplayInvocation): Promise<number> {
  const { options, context } = invocation
  const resolved = await resolvePlanFile(invocation)
  const result = await (options.inspect ? inspectReplay(resolved, invocation) : resolved.rerun())
  const { task, file } = resolved
  const { featuredRun } = result
  if (featuredRun) await printDetails(task.number, featuredRun, invocation, result.bundle)
  context.print(...renderPlanReplay({ task, file, result }, { ...context.style, base: context.cwd }))
  if (result.outcome.kind === 'error') return getExitCode([result.outcome.error])
  if (result.challenge) return { survived: 0, won: 1, stopped: 1, illegal: 2 }[result.challenge.verdict.kind]
  return isFailedOutcome(result.outcome) ? 1 : 0
}

async function printDetails(
  task: string,
  trace: Trace,
  { options, context }: ReplayInvocation,
  bundle?: Bundle,
): Promise<void> {
  const { print, style } = context
  // No trace has the library's lines unless its plan asks for them, so the run is repeated.
  const [logged = trace] =
    options.libraryLogs && bundle
      ? await withStatus(context, { activity: 'replaying', status: "Collecting the library's logs" }, () =>
          runBundle(openSandbox(context), bundle, [withLibraryLogs(trace.plan)]),
        )
      : []
  if (options.logs || options.libraryLogs) print(renderLogs(task, logged, style).join('\n'), '')
  if (!options.diagram) return
  const run = new Run(trace)
  const { header, blocks } = renderTimeline(listTimeline(run), run, style)
  print([...header, ...blocks.flat(), ''].join('\n'))
}
