import { UserError } from '../../../common/user-error.ts'
import { isHintFor, isSpoiler, pickNextHint } from '../../../course/track/next-hint.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import type { Task } from '../../../course/track/task.ts'
import { formatHintTitle, type Hint, readTaskHints } from '../../../course/track/task-text.ts'
import { isTaskStarted } from '../../../course/workspace/is-task-started.ts'
import { appendEntry } from '../../../course/workspace/journal.ts'
import { findLearner, type Learner } from '../../../course/workspace/learner.ts'
import { getTaskProgress } from '../../../course/workspace/progress.ts'
import { renderMarkdown } from '../../../render/format/markdown.ts'
import { wrap, wrapIndented } from '../../../render/format/text.ts'
import { type CheckResult, listDataFailures, listFailuresAndMissedStars } from '../../../report/report.ts'
import { loadLastResult } from '../../../submission/load-runs.ts'
import type { CliContext } from '../../process/context.ts'
import type { HintInvocation } from './command.ts'

export async function run(invocation: HintInvocation): Promise<number> {
  const {
    args: [name = ''],
    context,
  } = invocation
  const task = resolveTask(name, context)
  const hints = readTaskHints(task)
  const learner = findLearner(context)
  const shown = invocation.options.all
    ? showAllHints(task, hints, invocation)
    : [showOneHint(task, hints, learner, invocation)]
  if (learner !== undefined) {
    for (const { level, id } of shown)
      appendEntry(learner.workspace, { kind: 'hint', task: task.number, at: context.date(), level, id })
  }
  return 0
}

function showAllHints(task: Task, hints: Hint[], { options, context }: HintInvocation): Hint[] {
  if (options.json) context.printJson(hints.map((hint) => hintToJson(task, hint, hints.length)))
  else {
    for (const hint of hints) {
      if (hint !== hints[0]) context.print('')
      printHint(task, hint, undefined, context)
    }
  }
  return hints
}

function showOneHint(
  task: Task,
  hints: Hint[],
  learner: Learner | undefined,
  { options, context }: HintInvocation,
): Hint {
  const seen = learner === undefined ? [] : getTaskProgress(learner.progress, task).hintsSeen
  const failed = loadFailedChecks(task, learner)
  const level = options.level ?? pickNextHint(hints, seen, failed)?.level ?? 1
  const hint = hints.find((candidate) => candidate.level === level)
  if (hint === undefined)
    throw new UserError('no-such-hint', `--level must be from 1 to ${hints.length} for task ${task.number}.`)
  if (options.json) context.printJson(hintToJson(task, hint, hints.length))
  else {
    const relatedCheck = failed.find((check) => isHintFor(hint, check))
    printHint(task, hint, relatedCheck, context)
    const command = `npx workbench hint ${task.number}`
    // Without a workspace nothing is recorded, and --level ignores the record, so both continue in order.
    if (learner === undefined || options.level !== undefined) {
      context.notify(describeNextHint(hints[level], `${command} --level ${level + 1}`))
    } else {
      const nowSeen = [...seen, hint.id]
      const next = pickNextHint(hints, nowSeen, failed)
      const isNew = next !== undefined && !nowSeen.includes(next.id)
      context.notify(describeNextHint(isNew ? next : undefined, command))
    }
  }
  return hint
}

function hintToJson(task: Task, { level, topic, step, text }: Hint, hintCount: number) {
  return { task: task.number, level, of: hintCount, topic, step, text }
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
  task: Task,
  hint: Hint,
  relatedCheck: CheckResult | undefined,
  { style, print }: CliContext,
): void {
  print(...wrap(style.paint('title', `Hint for ${task.number}: ${formatHintTitle(hint)}`), style.width))
  if (relatedCheck !== undefined)
    print(...wrapIndented(`For ${style.symbols.failed} `, relatedCheck.name, style.width))
  print('', ...renderMarkdown(hint.text, style))
}
