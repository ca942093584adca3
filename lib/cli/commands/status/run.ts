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
import { getTaskProgress } from '../../../course/workspace/progress.ts'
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
  for (const entry of entries) {
    print(renderTaskLine(entry, style))
    for (const line of describeProgress(entry, learner, context))
      print(...wrapIndented('      ', line, style.width))
  }
  const next = entries.find(({ status }) => status !== 'passed')
  if (next === undefined)
    await (await import('../../programs/print-ending.ts')).printEnding(learner.workspace, context)
  else print('', ...wrapIndented('Next: ', suggestNextAction(next, learner), style.width))
  return 0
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
  // A reset makes a failure obsolete. Another program's pass doesn't.
  const isCurrent =
    last?.verdict === 'passed' ||
    setback !== undefined ||
    (status === 'passed' && ignoreUserError(() => isTaskStarted(workspace, task)))
  const outcome = last && isCurrent ? ` (latest: ${formatVerdictLabel(last.verdict)})` : ''
  return [
    sanitize(command ?? formatPath(file, cwd)),
    `${pluralize(attempts, 'attempt')}${outcome}; ${seen.length} of ${pluralize(hints.length, 'hint')} seen`,
  ]
}

function suggestNextAction({ task, status }: TrackEntry, learner: Learner): string {
  const command = getTaskProgress(learner.progress, task).lastCommand
  if (command !== undefined) return `grade ${task.number} again, with ${sanitize(command)}.`
  return formatInlineCommand(`npx workbench ${status === 'new' ? 'show' : 'grade'} ${task.number}`)
}
