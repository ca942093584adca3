import { UserError } from '../../../common/user-error.ts'
import { isHintFor, isSpoiler, pickNextHint } from '../../../course/track/next-hint.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import type { Task } from '../../../course/track/task.ts'
import { formatHintTitle, type Hint, readTaskHints } from '../../../course/track/task-text.ts'
import { isTaskStarted } from '../../../course/workspace/is-task-started.ts'
import { findLearner, type Learner } from '../../../course/workspace/learner.ts'
import { getTaskProgress } from '../../../course/workspace/progress.ts'
import { recordHint } from '../../../course/workspace/record.ts'
import { renderMarkdown } from '../../../render/format/markdown.ts'
import { wrap, wrapIndented } from '../../../render/format/text.ts'
import { type CheckResult, listDataFailures, listFailuresAndMissedStars } from '../../../report/report.ts'
import { loadLastResult } from '../../../submission/load-runs.ts'
import type { CliContext } from '../../process/context.ts'
import type { HintInvocation } from './command.ts'

export async function run({ args: [name = ''], options, context }: HintInvocation): Promise<number> {
  const task = resolveTask(name, context)
  const hints = readTaskHints(task)
  const learner = findLearner(context)
  const seen = learner === undefined ? [] : getTaskProgress(learner.progress, task).hintsSeen
  const failed = loadFailedChecks(task, learner)
  const level = options.level ?? pickNextHint(hints, seen, failed)?.level ?? 1
  const hint = hints.find((candidate) => candidate.level === level)
  if (hint === undefined)
    throw new UserError('no-such-hint', `--level must be from 1 to ${hints.length} for task ${task.number}.`)
  const { id, topic, step, text } = hint
  if (options.json) context.printJson({ task: task.number, level, of: hints.length, topic, step, text })
  else {
    const relatedCheck = failed.find((check) => isHintFor(hint, check))
    printHint(`Hint for ${task.number}: ${formatHintTitle(hint)}`, hint, relatedCheck, context)
    const command = `npx workbench hint ${task.number}`
    // Without a workspace nothing is recorded, and --level ignores the record, so both continue in order.
    if (learner === undefined || options.level !== undefined) {
      context.notify(describeNextHint(hints[level], `${command} --level ${level + 1}`))
    } else {
      const nowSeen = [...seen, id]
      const next = pickNextHint(hints, nowSeen, failed)
      const isNew = next !== undefined && !nowSeen.includes(next.id)
      context.notify(describeNextHint(isNew ? next : undefined, command))
    }
  }
  if (learner !== undefined) {
    recordHint(learner.workspace, { task: task.number, at: context.date(), level, id })
  }
  return 0
}

function describeNextHint(next: Hint | undefined, command: string): string {
  if (next === undefined) return '\nThat was the last hint.'
  return isSpoiler(next) ? `\nThe next hint shows code: ${command}` : `\nNext hint: ${command}`
}

function loadFailedChecks(task: Task, learner: Learner | undefined): CheckResult[] {
  // After a reset, the last result is about code that is gone.
  if (learner === undefined || !isTaskStarted(learner.workspace, task)) return []
  const last = loadLastResult(task, learner.workspace)
  return last ? [...listDataFailures(last.report), ...listFailuresAndMissedStars(last.report)] : []
}

function printHint(
  heading: string,
  { text }: Hint,
  relatedCheck: CheckResult | undefined,
  { style, print }: CliContext,
): void {
  print(...wrap(style.paint('title', heading), style.width))
  if (relatedCheck !== undefined)
    print(...wrapIndented(`For ${style.symbols.failed} `, relatedCheck.name, style.width))
  print('', ...renderMarkdown(text, style))
}
