import { UserError } from '../../../common/user-error.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { resolveSubmission, type TaskSubmission } from '../../../course/workspace/submission.ts'
import { measureEarlierDesign, type TableRun } from '../../../demos/table-run.ts'
import { renderSuggestedCommand } from '../../../render/format/suggested-command.ts'
import { screenReaderSymbols } from '../../../render/format/symbols.ts'
import { wrap } from '../../../render/format/text.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import { describeTableSetup, renderTableRun } from '../../../render/print/table-run.ts'
import { formatFileOption } from '../../../render/wording/commands.ts'
import { announceProgram } from '../../printing/announce-program.ts'
import { withStatus } from '../../printing/with-status.ts'
import { getExitCode } from '../../process/exit-code.ts'
import { loadTable } from '../../programs/load-table.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import { type TableInvocation, tableCommand } from './command.ts'

export async function run(invocation: TableInvocation): Promise<number> {
  const { args, options, context } = invocation
  if (args.length === 0) return (await import('./gossip.ts')).showGossip(invocation)
  const task = resolveTask(args[0] ?? '', context)
  const { reference: isReference = false, seed = defaultSeed } = options
  const hasProgram = !isReference && (options.file ?? locateWorkspace(context.cwd)) !== undefined
  const submission = hasProgram ? resolveSubmission(task, options.file, context) : undefined
  const request = { task, file: submission?.file, isReference, seed }
  const isScreenReader = context.env.INK_SCREEN_READER === 'true'
  const sandbox = openSandbox(context)
  const [loaded, ui] = await Promise.all([
    withStatus(context, { activity: 'running', status: `Simulating the example of ${task.number}` }, () =>
      loadTable(request, sandbox),
    ),
    // A screen reader gets no playback, so it gets the printed table.
    context.interactive && !isScreenReader && import('./play.ts'),
  ])
  context.signal.throwIfAborted()
  if ('plainGossip' in loaded) return (await import('./gossip.ts')).showGossip(invocation, loaded.plainGossip)
  rejectGossipOptions(invocation)
  if (ui) return ui.playTable(request, loaded, { context, sandbox, workspace: submission?.workspace })

  const { program, run: result } = loaded
  if (submission && options.file === undefined) announceProgram(submission, context)
  const earlier =
    result.kind === 'finished' ? await measureEarlierDesign(result.comparison.baseline, sandbox) : []
  const style = isScreenReader ? { ...context.style, symbols: screenReaderSymbols } : context.style
  context.print(
    ...wrap(style.paint('title', `${task.number} ${task.title}`), style.width),
    ...wrap(describeTableSetup(program, result), style.width),
    '',
    ...renderTableRun(program, result, earlier, style),
    ...renderAnswer(loaded.answer, style),
  )
  if (submission && program.kind === 'own') await printNextStep(submission, result, invocation)
  if (result.kind === 'error') return getExitCode([result.error])
  return result.kind === 'finished' ? 0 : 1
}

async function printNextStep(
  { task, file, workspace }: TaskSubmission,
  result: TableRun,
  { options, context }: TableInvocation,
): Promise<void> {
  const suggest = (reason: string, command: 'replay' | 'grade') => {
    const line = `npx workbench ${command} ${task.number}${formatFileOption(options.file)}`
    context.print('', ...renderSuggestedCommand(reason, line, context.style))
  }
  const { findCurrentFailure } = await import('../../../submission/load-runs.ts')
  if (workspace && (await findCurrentFailure(task, file, workspace)))
    suggest('This program failed its last grading. To see that run:', 'replay')
  else if (result.kind !== 'finished' || result.table.violation) suggest('For a full report:', 'grade')
}

/** A task's example has a fixed cluster, so it would ignore these options. */
function rejectGossipOptions({ options }: TableInvocation): void {
  const name = tableCommand.optionsInPlaceOfTask.find((key) => key in options)
  if (name !== undefined)
    throw new UserError(
      'no-table',
      `--${name} is for plain gossip, and can't change a task's example. Omit the task or --${name}.`,
    )
}
