import { ignoreUserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { listSeenHints } from '../../../course/track/next-hint.ts'
import { readTaskHints } from '../../../course/track/task-text.ts'
import {
  findProgramFile,
  findTaskLanguage,
  isTaskStarted,
  nameProgram,
} from '../../../course/workspace/current-program.ts'
import { readAttempts } from '../../../course/workspace/journal.ts'
import { buildTrackEntries, type Learner, requireLearner } from '../../../course/workspace/learner.ts'
import { getTaskProgress, toSetback } from '../../../course/workspace/progress.ts'
import { renderSuggestedCommand } from '../../../render/format/suggested-command.ts'
import {
  formatInlineCommand,
  formatPath,
  pluralize,
  sanitize,
  wrapIndented,
} from '../../../render/format/text.ts'
import { formatTrackSummary, renderTaskLine, type TrackEntry } from '../../../render/print/track-text.ts'
import { formatVerdictLabel } from '../../../render/wording/verdict-wording.ts'
import type { Invocation } from '../../options/definition.ts'
import type { CliContext } from '../../process/context.ts'

export async function run({ context }: Invocation): Promise<number> {
  const { style, print } = context
  const track = loadTrack()
  const learner = requireLearner(context)
  const entries = buildTrackEntries(track.tasks, learner)
  print(...wrapIndented('Workspace: ', learner.workspace.folder, style.width))
  print(...wrapIndented('', formatTrackSummary(entries), style.width), '')
  const next = entries.find(({ status }) => status !== 'passed')
  const isTouched = ({ task, status }: TrackEntry): boolean =>
    status !== 'new' || learner.progress.has(task.number)
  function printEntry(entry: TrackEntry): void {
    print(renderTaskLine(entry, style))
    // A finished track has its own summary.
    if (next === undefined || (entry !== next && !isTouched(entry))) return
    for (const line of describeProgress(entry, learner, context))
      print(...wrapIndented('      ', line, style.width))
  }
  entries.forEach(printEntry)
  const optional = buildTrackEntries(track.optional, learner).filter(isTouched)
  if (optional.length > 0) print('', style.paint('title', 'Optional tasks'))
  optional.forEach(printEntry)
  if (next === undefined) await printFinishedTrack(learner, context)
  else print('', ...wrapIndented('Next: ', suggestNextAction(next, learner), style.width))
  return 0
}

/** Leaves the comparison to `compare --mine`, because it runs all of the learner's programs. */
async function printFinishedTrack({ workspace }: Learner, { style, print }: CliContext): Promise<void> {
  const { loadEndingEntries } = await import('../../programs/load-ending.ts')
  const { renderTrackProgress } = await import('../../../render/print/ending-text.ts')
  print('', ...renderTrackProgress(await loadEndingEntries(workspace), style), '')
  print(...renderSuggestedCommand('Compare your designs:', 'npx workbench compare --mine', style))
}

function describeProgress(
  { task, status, setback }: TrackEntry,
  learner: Learner,
  { cwd }: CliContext,
): string[] {
  const { workspace, progress } = learner
  const { attempts, hintsSeen, lastCommand: command } = getTaskProgress(progress, task)
  const hints = readTaskHints(task, findTaskLanguage(workspace, task))
  const seen = listSeenHints(hints, hintsSeen)
  const file = findProgramFile(workspace, task)
  const name = command ?? nameProgram(workspace, task, file)
  const last = readAttempts(workspace, task.number).findLast(({ program }) => program === name)
  // A reset makes a failure obsolete, and so does a save with another result. Another program's pass doesn't.
  const isCurrent =
    last?.verdict === 'passed' ||
    (last && toSetback(last.verdict) === setback) ||
    (status === 'passed' && ignoreUserError(() => isTaskStarted(workspace, task)))
  const outcome = last && isCurrent ? ` (latest: ${formatVerdictLabel(last.verdict)})` : ''
  // A save that fails isn't an attempt, so a failed task may have none.
  const tally = attempts === 0 ? '' : `${pluralize(attempts, 'attempt')}${outcome}; `
  return [
    sanitize(command ?? formatPath(file, cwd)),
    `${tally}${seen.length} of ${pluralize(hints.length, 'hint')} seen`,
  ]
}

function suggestNextAction({ task, status }: TrackEntry, learner: Learner): string {
  const command = getTaskProgress(learner.progress, task).lastCommand
  if (command !== undefined) return `grade ${task.number} again, with ${sanitize(command)}.`
  return formatInlineCommand(`npx workbench ${status === 'new' ? 'show' : 'grade'} ${task.number}`)
}
