import { loadTrack } from '../../../course/track/load.ts'
import { listSeenHints } from '../../../course/track/next-hint.ts'
import { readTaskHints } from '../../../course/track/task-text.ts'
import { readAttempts } from '../../../course/workspace/journal.ts'
import { buildTrackEntries, type Learner, requireLearner } from '../../../course/workspace/learner.ts'
import { getTaskProgress } from '../../../course/workspace/progress.ts'
import { taskFilePath } from '../../../course/workspace/workspace.ts'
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
    await (await import('../../printing/print-ending.ts')).printEnding(learner.workspace, context)
  else print('', ...wrapIndented('Next: ', suggestNextAction(next, learner), style.width))
  return 0
}

function describeProgress(
  { task, setback }: TrackEntry,
  { workspace, progress }: Learner,
  { cwd }: CliContext,
): string[] {
  const { attempts, hintsSeen } = getTaskProgress(progress, task)
  const hints = readTaskHints(task)
  const seen = listSeenHints(hints, hintsSeen)
  const last = readAttempts(workspace, task.number).at(-1)
  const isObsoleteFailure = last?.verdict !== 'passed' && setback === undefined
  const outcome =
    last === undefined || isObsoleteFailure ? '' : ` (latest: ${formatVerdictLabel(last.verdict)})`
  return [
    last?.program ? sanitize(last.program) : formatPath(taskFilePath(workspace, task), cwd),
    `${pluralize(attempts, 'attempt')}${outcome}; ${seen.length} of ${pluralize(hints.length, 'hint')} seen`,
  ]
}

function suggestNextAction({ task: { number }, status }: TrackEntry, { workspace }: Learner): string {
  const program = readAttempts(workspace, number).at(-1)?.program
  if (program !== undefined) return `grade ${number} again, with ${sanitize(program)}.`
  return formatInlineCommand(`npx workbench ${status === 'new' ? 'show' : 'grade'} ${number}`)
}
