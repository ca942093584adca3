import path from 'node:path'
import { HarnessFailure } from '../../../common/harness-failure.ts'
import { UserError } from '../../../common/user-error.ts'
import { loadKeyMistakes } from '../../../course/study/key-mistakes.ts'
import { didYouMean, findClosestMatches } from '../../../course/track/closest-matches.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import { allTasks } from '../../../course/track/load.ts'
import { renderSuggestedCommand } from '../../../render/format/suggested-command.ts'
import {
  renderExampleNotice,
  renderMistake,
  renderMistakeList,
  renderTopMistakes,
} from '../../../render/study/mistake-text.ts'
import type { Report } from '../../../report/report.ts'
import { type KnownMistake, loadKnownMistakes } from '../../../rules/grader/known-mistakes.ts'
import { gradeSubmission } from '../../../submission/grade-submission.ts'
import { saveRuns } from '../../../submission/saved-runs.ts'
import { showProgress } from '../../printing/grading-progress.ts'
import {
  createLanguageFinder,
  describeScope,
  filterByTask,
  loadStudyStyle,
  printEntries,
  resolveStudyScope,
  type StudyScope,
  taskNumberPattern,
} from '../../printing/study.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { MistakesInvocation } from './command.ts'

export async function run(invocation: MistakesInvocation): Promise<number> {
  const { options, context } = invocation
  const scope = resolveStudyScope(invocation, taskNumberPattern)
  const { root, track, tasks, words } = scope
  if (words.length > 1) throw new UserError('one-mistake', 'Specify one mistake. A task goes before it.')
  const catalog = await loadKnownMistakes(
    root,
    allTasks(track),
    loadKeyMistakes(root, track),
    createLanguageFinder(invocation),
  )
  const all = filterByTask(catalog, scope)
  const top = catalog.filter(({ whyItMatters }) => whyItMatters !== undefined)
  const slug = top[Number(words[0]) - 1]?.slug ?? words[0]
  const selected = slug === undefined ? all : selectBySlug(all, slug, scope)
  if (options.run) await runAndPrint(requireSingle(selected, slug), invocation)
  else if (options.json) context.printJson(selected.map(toJson))
  else if (slug !== undefined || tasks !== undefined) await printEntries(selected, renderMistake, invocation)
  else {
    const style = await loadStudyStyle(context)
    context.print(...(options.all ? renderMistakeList(all, style) : renderTopMistakes(top, style)))
    const more = `\nHow to fix the first: npx workbench mistakes 1\nThe other ${all.length - top.length}: npx workbench mistakes --all`
    context.notify(options.all ? usageTips : more)
  }
  return 0
}

async function runAndPrint(mistake: KnownMistake, invocation: MistakesInvocation): Promise<void> {
  const { style, cwd, print } = invocation.context
  const program = path.relative(cwd, mistake.program)
  if (invocation.options.json) {
    const report = await gradeMistake(mistake, invocation)
    return invocation.context.printJson([{ ...toJson(mistake), report }])
  }
  // The report says "your program", so first explain that this is an example.
  print(...renderExampleNotice({ ...mistake, program }, style), '')
  const report = await gradeMistake(mistake, invocation)
  const { renderExampleReport } = await import('../../../render/print/brief-report.ts')
  const more = renderSuggestedCommand('More:', `npx workbench mistakes ${mistake.slug}`, style)
  const height = invocation.context.height - more.length
  print(...renderExampleReport(report, { ...style, fileArg: program, height }), ...more)
}

function selectBySlug(all: KnownMistake[], name: string, scope: StudyScope): KnownMistake[] {
  const query = name.trim().toLowerCase()
  const found = all.filter(({ slug }) => slug === query)
  if (found.length > 0) return found
  const slugs = new Set(all.map(({ slug }) => slug))
  const suggestions = findClosestMatches(query, [...slugs], (slug) => [slug])
  const advice = didYouMean(suggestions, '`npx workbench mistakes --all` lists them all.')
  const where = scope.tasks ? ` for ${describeScope(scope)}` : ''
  throw new UserError('unknown-mistake', `Unknown mistake "${name}"${where}. ${advice}`)
}

function requireSingle(selected: KnownMistake[], slug: string | undefined): KnownMistake {
  const [mistake] = selected
  if (slug === undefined || mistake === undefined)
    throw new UserError('no-mistake', 'Specify a mistake, such as `npx workbench mistakes no-dedup --run`.')
  return mistake
}

function toJson({ task, tasks, slug, title, cause, fix, whyItMatters, program }: KnownMistake) {
  return { task: task.number, tasks, slug, title, cause, fix, whyItMatters: whyItMatters ?? null, program }
}

const usageTips = `
Cause and fix: npx workbench mistakes no-dedup
Mistakes for a task: npx workbench mistakes 2.1
Run an example: npx workbench mistakes no-dedup --run`

/** Grades a mistake's example program. Throws a HarnessFailure if the grader doesn't diagnose the mistake. */
async function gradeMistake(
  { task, slug, program }: KnownMistake,
  { options, context }: MistakesInvocation,
): Promise<Report> {
  const { seed = defaultSeed } = options
  const submission = { task, file: program }
  const onEvent = await showProgress(context, { silent: options.json === true })
  const result = await gradeSubmission(openSandbox(context), submission, context, { seed, onEvent })
  context.signal.throwIfAborted()
  const { report } = result
  if (!report.mistakes.some((diagnosis) => diagnosis.slug === slug)) {
    throw new HarnessFailure(`The grader for task ${task.number} didn't diagnose ${slug} with seed ${seed}.`)
  }
  saveRuns(submission, result, context)
  return report
}
