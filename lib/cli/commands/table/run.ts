import { readFileSync } from 'node:fs'
import { UserError } from '../../../common/user-error.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { solutionFile } from '../../../course/track/solutions.ts'
import { isUntouchedStub } from '../../../course/track/stubs.ts'
import type { Task } from '../../../course/track/task.ts'
import { withDiskErrors } from '../../../course/workspace/disk-error.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { resolveSubmission } from '../../../course/workspace/submission.ts'
import { runForTable, type TableProgram } from '../../../demos/table-run.ts'
import { renderSuggestedCommand } from '../../../render/format/suggested-command.ts'
import { wrap } from '../../../render/format/text.ts'
import { describeTableSetup, renderTableRun } from '../../../render/print/table-run.ts'
import { formatFileOption } from '../../../render/wording/commands.ts'
import { loadGrader } from '../../../rules/grader/load-grader.ts'
import { getExitCode } from '../../process/exit-code.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { TableInvocation } from './command.ts'
import { rejectGossipOptions, showGossip } from './gossip.ts'

export async function run(invocation: TableInvocation): Promise<number> {
  const { args, options, context } = invocation
  const { print, style } = context
  if (args.length === 0) return showGossip(invocation)
  const task = resolveTask(args[0] ?? '', context)
  const grader = await loadGrader(findPackageRoot(), task)
  if (grader.plainGossip) return showGossip(invocation, grader.plainGossip)
  rejectGossipOptions(invocation)
  if (grader.replicas === undefined) throw await createNoTableError(task)
  const program = selectProgram(task, invocation)
  const [result, ui] = await Promise.all([
    runForTable({ task, grader, file: program.file }, options.seed ?? defaultSeed, openSandbox(context)),
    // The UI doesn't play a run to a screen reader, which gets the frames instead.
    context.interactive && context.env.INK_SCREEN_READER !== 'true' && import('./play.ts'),
  ])
  context.signal.throwIfAborted()

  const title = `${task.number} ${task.title}`
  const setup = describeTableSetup(program, result)
  const heading = [...wrap(style.paint('title', title), style.width), ...wrap(setup, style.width)]
  if (ui && result.kind === 'finished') {
    const { network, spread } = result
    const table = { task: task.number, title, setup, program, spread, trace: network.trace }
    const exitCode = await ui.playTable(table, context)
    if (exitCode !== 0) return exitCode
    print(...heading)
  } else print(...heading, '', ...renderTableRun(program, result, style))

  if (program.kind === 'own' && (result.kind !== 'finished' || result.story.violation)) {
    const seedOption = options.seed === undefined ? '' : ` --seed ${options.seed}`
    const command = `npx workbench grade ${task.number}${formatFileOption(options.file)}${seedOption}`
    print(
      '',
      ...renderSuggestedCommand(
        result.kind === 'finished' ? 'This run fails a check. For details:' : 'For details:',
        command,
        style,
      ),
    )
  }
  if (result.kind === 'error') return getExitCode([result.error])
  return result.kind === 'finished' ? 0 : 1
}

function selectProgram(task: Task, { options, context }: TableInvocation): TableProgram {
  const solution = solutionFile(task)
  if (options.reference) return { kind: 'reference', file: solution }
  if (options.file === undefined && locateWorkspace(context.cwd) === undefined)
    return { kind: 'no-workspace', file: solution }
  const { file } = resolveSubmission(task, options.file, context)
  const source = withDiskErrors(file, () => readFileSync(file, 'utf8'))
  return isUntouchedStub(source, task) ? { kind: 'stub', file: solution } : { kind: 'own', file }
}

/** Names the next task that has a table. */
async function createNoTableError(task: Task): Promise<UserError> {
  const tasks = allTasks(loadTrack())
  const later = tasks.slice(tasks.findIndex(({ number }) => number === task.number) + 1)
  for (const other of [...later, ...tasks])
    if ((await loadGrader(findPackageRoot(), other)).replicas)
      return new UserError(
        'no-table',
        `Task ${task.number} has no propagation table. Try: npx workbench table ${other.number}`,
      )
  throw new Error('No task has a replica model.')
}
