import { groupBy } from '../../../common/collections.ts'
import { ignoreUserError, UserError } from '../../../common/user-error.ts'
import { isSpoiler, listHintsFor, pickNextHint, toTopicName } from '../../../course/track/next-hint.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import type { Task } from '../../../course/track/task.ts'
import { formatHintTitle, type Hint, readTaskHints } from '../../../course/track/task-text.ts'
import { findTaskLanguage, isTaskStarted } from '../../../course/workspace/current-program.ts'
import { appendEntry } from '../../../course/workspace/journal.ts'
import { findLearner, type Learner } from '../../../course/workspace/learner.ts'
import { getTaskProgress } from '../../../course/workspace/progress.ts'
import { renderMarkdown } from '../../../render/format/markdown.ts'
import { wrap, wrapIndented } from '../../../render/format/text.ts'
import {
  addLikelyCause,
  type CheckResult,
  listFailuresAndMissedStars,
  listHintedCauses,
} from '../../../report/report.ts'
import { loadLastResult } from '../../../submission/load-runs.ts'
import { announceProgram } from '../../printing/announce-program.ts'
import type { CliContext } from '../../process/context.ts'
import type { HintInvocation } from './command.ts'

export async function run(invocation: HintInvocation): Promise<number> {
  const {
    args: [name = ''],
    context,
  } = invocation
  const task = resolveTask(name, context)
  const learner = findLearner(context)
  const hints = readTaskHints(task, findTaskLanguage(learner?.workspace, task))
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
  const failed = loadFailedChecks(task, learner, context)
  const picked =
    options.topic === undefined
      ? pickNextHint(hints, seen, failed)
      : pickNextHint(findTopic(task, hints, options.topic), seen, [])
  const level = options.level ?? picked?.level ?? 1
  const hint = hints.find((candidate) => candidate.level === level)
  if (hint === undefined)
    throw new UserError('no-such-hint', `--level must be from 1 to ${hints.length} for task ${task.number}.`)
  if (options.json) {
    context.printJson(hintToJson(task, hint, hints.length))
    return hint
  }
  printHint(
    task,
    hint,
    failed.find((check) => listHintsFor(hints, check).includes(hint)),
    context,
  )

  const nowSeen = [...seen, hint.id]
  const unseen = hints.filter(({ id }) => !nowSeen.includes(id))
  function offer(next: Hint | undefined, option = ''): void {
    const ending = unseen.length === 0 ? 'That was the last hint.' : 'This topic has no further hints.'
    context.notify(
      `\n${next ? describeNextHint(next, `npx workbench hint ${task.number}${option}`) : ending}`,
    )
  }
  // Without a workspace nothing is recorded, and --level ignores the record, so both continue in order.
  if (learner === undefined || options.level !== undefined) offer(hints[level], ` --level ${level + 1}`)
  else if (options.topic !== undefined) {
    // The code for several topics often has a topic of its own.
    const next =
      unseen.find(({ topic }) => topic === hint.topic) ??
      unseen.find(
        (other) =>
          isSpoiler(other) && other.level > level && other.checks.some((id) => hint.checks.includes(id)),
      )
    offer(next, next && ` --topic ${toTopicName(next.topic)}`)
  } else offer(unseen.find((other) => other === pickNextHint(hints, nowSeen, failed)))
  return hint
}

/** The hints of the topic with this name, or of the only topic whose name contains it. */
function findTopic(task: Task, hints: Hint[], name: string): Hint[] {
  const topics = groupBy(hints, ({ topic }) => toTopicName(topic))
  const wanted = toTopicName(name)
  const [match = '', ...others] = [...topics.keys()].filter((topic) => topic.includes(wanted))
  const found = topics.get(others.length === 0 ? match : wanted)
  if (found) return found
  throw new UserError(
    'no-such-hint',
    `--topic must name one of task ${task.number}'s topics: ${[...topics.keys()].join(', ')}.`,
  )
}

function hintToJson(task: Task, { level, topic, step, text }: Hint, hintCount: number) {
  return { task: task.number, level, of: hintCount, topic, step, text }
}

function describeNextHint(next: Hint, command: string): string {
  return isSpoiler(next) ? `The next hint shows code: ${command}` : `Next hint: ${command}`
}

function loadFailedChecks(task: Task, learner: Learner | undefined, context: CliContext) {
  // After a reset, the last result is about code that is gone.
  if (learner === undefined || !isTaskStarted(learner.workspace, task)) return []
  const last = ignoreUserError(() => loadLastResult(task, learner.workspace))
  if (!last) return []
  announceProgram({ task, file: last.report.file, workspace: learner.workspace }, context)
  const { report } = last
  return addLikelyCause(
    [...listHintedCauses(report), ...listFailuresAndMissedStars(report)],
    report.mistakes[0],
  )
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
