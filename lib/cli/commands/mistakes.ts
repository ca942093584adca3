import path from 'node:path'
import { findClosestMatches } from '../../course/track/closest-matches.ts'
import { allTasks } from '../../course/track/load.ts'
import { loadKeyMistakes } from '../../course/track/study/key-mistakes.ts'
import type { Task } from '../../course/track/task.ts'
import { type KnownMistake, loadKnownMistakes } from '../../grading/grade/known-mistakes.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import {
  renderExampleNotice,
  renderMistake,
  renderMistakeOverview,
} from '../../ui/text/study/mistake-text.ts'
import type { Invocation } from '../command.ts'
import { didYouMean, formatAlternatives } from '../did-you-mean.ts'
import { gradeMistake } from '../grade-mistake.ts'
import { loadStudyStyle, printEntries, resolveStudyScope } from '../study.ts'

export async function run(call: Invocation): Promise<number> {
  const { args, options, context } = call
  const { root, track, task } = resolveStudyScope(call)
  const tasks = task === undefined ? allTasks(track) : [task]
  const all = await loadKnownMistakes(root, tasks, loadKeyMistakes(root, track))
  const [slug] = args
  const shown = slug === undefined ? all : named(all, slug, task)
  if (options.run) await runAndPrint(onlyOne(shown, slug), call)
  else if (options.json) context.print(JSON.stringify(shown.map(jsonMistake), null, 2))
  else if (slug !== undefined || task !== undefined) await printEntries(shown, renderMistake, call)
  else {
    context.print(...renderMistakeOverview(all, await loadStudyStyle(context)))
    context.notify(howToGoOn)
  }
  return 0
}

async function runAndPrint(mistake: KnownMistake, call: Invocation): Promise<void> {
  const { style, cwd, print } = call.context
  const program = path.relative(cwd, mistake.program)
  if (call.options.json) {
    const report = await gradeMistake(mistake, call)
    return print(JSON.stringify([{ ...jsonMistake(mistake), report }], null, 2))
  }
  // Before its report, which speaks to whoever wrote the program.
  print(...renderExampleNotice({ ...mistake, program }, style), '')
  const report = await gradeMistake(mistake, call)
  const { renderReport } = await import('../../ui/text/report/report-text.ts')
  print(...renderReport(report, { ...style, base: cwd, fileArg: program }))
}

function named(all: KnownMistake[], name: string, task: Task | undefined): KnownMistake[] {
  const asked = name.trim().toLowerCase()
  const found = all.filter(({ slug }) => slug === asked)
  if (found.length > 0) return found
  const slugs = new Set(all.map(({ slug }) => slug))
  throw new UserError(
    'unknown-mistake',
    unknown(
      name,
      task,
      findClosestMatches(asked, [...slugs], (slug) => [slug]),
    ),
  )
}

function onlyOne(shown: KnownMistake[], slug: string | undefined): KnownMistake {
  const [first, second] = shown
  if (slug === undefined || first === undefined) throw new UserError('no-mistake', noMistake)
  if (second !== undefined) throw new UserError('several-tasks', several(slug, shown))
  return first
}

function jsonMistake({ task, slug, title, cause, fix, why, program }: KnownMistake) {
  return { task: task.number, slug, title, cause, fix, whyItMatters: why ?? null, program }
}

const howToGoOn = `
Cause and fix of one: npx workbench mistakes no-dedup
All of a task: npx workbench mistakes --task 2.1
See one fail: npx workbench mistakes no-dedup --run`
const unknown = (name: string, task: Task | undefined, near: string[]) =>
  `${task === undefined ? 'No grader' : `The grader of task ${task.number}`} knows ${task === undefined ? 'a' : 'no'} mistake "${name}". ${didYouMean(near, seeList)}`
const seeList = '`npx workbench mistakes` lists them all.'
const noMistake = 'Say which mistake to run, such as `npx workbench mistakes no-dedup --run`.'
const several = (slug: string, shown: KnownMistake[]) =>
  `${slug} is a mistake in several tasks. Say in which with --task ${formatAlternatives(shown.map(({ task }) => task.number))}.`
