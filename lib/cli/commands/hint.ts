import { pickNextHint } from '../../course/track/next-hint.ts'
import type { Task } from '../../course/track/task.ts'
import { type Hint, readTaskHints } from '../../course/track/task-text.ts'
import { getTaskProgress } from '../../course/workspace/progress.ts'
import { recordHint } from '../../course/workspace/record.ts'
import type { CheckResult } from '../../grading/grade/report.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { loadMarkdownRenderer } from '../../ui/text/markdown.ts'
import { wrap, wrapIndented } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { findLearner, type Learner } from '../learner.ts'
import { resolveTask } from '../resolve-task.ts'
import { loadLastResult } from '../saved-runs.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const task = resolveTask(name, context)
  const hints = readTaskHints(task)
  const learner = findLearner(context)
  const seen = learner === undefined ? [] : getTaskProgress(learner.progress, task).hintsSeen
  const failed = failedLast(task, learner)
  const hint = hintOf(task, hints, options.level ?? pickNextHint(hints, seen, failed)?.level ?? 1)
  if (options.json) context.print(jsonHint(task, hint, hints))
  else {
    const about = failed.find(({ id }) => hint.checks.includes(id))
    await printHint(task, hint, hints, about, context)
    const known = [...seen, hint.level]
    const isLast = hints.every(({ level }) => known.includes(level))
    context.notify(isLast ? last : more(task, pickNextHint(hints, known, failed)))
  }
  if (learner !== undefined) {
    recordHint(learner.workspace, { task: task.number, at: context.date(), level: hint.level })
  }
  return 0
}

/** The checks that the learner's last attempt failed. */
function failedLast({ number }: Task, learner: Learner | undefined): CheckResult[] {
  const last = learner && loadLastResult(number, learner.workspace)
  return last?.report.checks.filter(({ status }) => status === 'failed') ?? []
}

function hintOf(task: Task, hints: Hint[], level: number): Hint {
  const hint = hints.find((one) => one.level === level)
  if (hint === undefined) throw new UserError('no-such-hint', noSuchHint(task, hints.length))
  return hint
}

function jsonHint({ number }: Task, { level, text }: Hint, hints: Hint[]): string {
  return JSON.stringify({ task: number, level, of: hints.length, text }, null, 2)
}

async function printHint(
  task: Task,
  { level, text }: Hint,
  hints: Hint[],
  about: CheckResult | undefined,
  { style, print }: CliContext,
): Promise<void> {
  const render = await loadMarkdownRenderer()
  const heading = `Hint ${level} of ${hints.length} for ${task.number} ${task.title}`
  print(...wrap(style.paint('title', heading), style.width))
  if (about !== undefined) print(...wrapIndented(`For ${style.symbols.failed} `, about.name, style.width))
  print('', ...render(text, style))
}

const noSuchHint = ({ number }: Task, count: number) =>
  `Task ${number} has ${count} hints, so --level is a number from 1 to ${count}.`
const more = ({ number }: Task, next: Hint | undefined) =>
  `\nThe next one: npx workbench hint ${number} --level ${next?.level}`
const last = '\nThat was the last one.'
