import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { loadConcepts } from '../../course/study/concepts.ts'
import { loadInterviewQuestions } from '../../course/study/interview.ts'
import { loadPrerequisites } from '../../course/study/prerequisites.ts'
import type { Track } from '../../course/track/load.ts'
import {
  listPrograms,
  maxSummaryLength,
  readDesign,
  readDesigns,
  solutionsFolder,
} from '../../course/track/solutions.ts'
import { readStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { findHeadingMismatches, readTaskSections } from '../../course/track/task-sections.ts'
import { readTaskHints, readTaskText } from '../../course/track/task-text.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { buildTaskScaffold } from '../new-task/scaffold.ts'
import { lintGo } from './lint-go.ts'
import { lintHints } from './lint-hints.ts'

/** Besides "Follows the protocol". */
const maxRequiredChecks = 5
const minVariants = 2
/** Learners read stubs and solutions in a terminal, and the formatter doesn't wrap comments. */
const maxColumns = 80

/** Lists what a task's author still has to write. Doesn't run any programs. */
export function lintTask(root: string, track: Track, task: Task, grader: Grader): string[] {
  const { checks, problem, debrief, replicas, example, limitRuns } = grader
  const coversTask = (entries: { tasks: string[] }[]) =>
    entries.some(({ tasks }) => tasks.includes(task.number))
  const toRelative = (folder: string) => path.relative(root, folder)
  const unchanged = [...buildTaskScaffold(root, task)]
    // The template's settings may be right as they are.
    .filter(([file]) => path.basename(file) !== 'task.json')
    .filter(([file, text]) => existsSync(file) && readFileSync(file, 'utf8') === text)
    .map(([file]) => toRelative(file))
  const variants = listPrograms(task, 'variants')
  const unsummarized = variants
    .map(readDesign)
    .filter(({ summary }) => summary === '' || summary.length > maxSummaryLength)
    .map(({ file }) => path.basename(file))
  const stub = { file: 'stub.ts', source: readStub(task) }
  const wideLines = [stub, ...readDesigns(task)].flatMap(({ file, source }) =>
    source
      .split(/\r?\n/)
      .flatMap((line, index) => (line.length > maxColumns ? `${path.basename(file)}:${index + 1}` : [])),
  )
  const unverified = findUnverifiedNumbers(root, task)
  const sections = readTaskSections(task)
  const solutionsPath = toRelative(solutionsFolder(task))
  return [
    sections.opening === '' && 'Start README.md with a sentence that says what the learner will build.',
    [sections.problem, sections.idea, sections.goal].includes('') &&
      'README.md needs a "## Problem", an "## Idea" and a "## Goal" section.',
    sections.prediction === undefined &&
      'End the Idea with a prediction, the command that runs it, and a folded answer. See docs/writing-tasks.md.',
    sections.checks.filter(({ isStar }) => !isStar).length > maxRequiredChecks + 1 &&
      `The task has more than ${maxRequiredChecks} required checks. Remove some, or make them stars.`,
    problem === undefined && 'Set `problem` in grader.ts: a run in which an earlier design falls short.',
    (replicas !== undefined || sections.prediction?.run.kind === 'table') &&
      example === undefined &&
      'Set `example` in grader.ts: the run that `table` plays.',
    debrief === undefined && 'Set `debrief` in grader.ts: what a passing program shows.',
    task.limits.length > 0 &&
      limitRuns === undefined &&
      'Set `limitRuns` in grader.ts: the runs that reach the limits in task.json.',
    unchanged.length > 0 && `Replace or delete the unchanged template files: ${unchanged.join(', ')}.`,
    ...lintHints(readTaskHints(task), checks),
    ...lintGo(root, task, grader),
    variants.length < minVariants &&
      `${solutionsPath}/variants needs at least ${minVariants} programs but has ${variants.length}. ` +
        'Add one that passes with a different approach.',
    !variants.some((file) => file.endsWith('.js')) &&
      "Add a JavaScript variant for learners who don't use TypeScript.",
    unsummarized.length > 0 &&
      `Start each variant with a // comment of at most ${maxSummaryLength} characters that sums up its design: ` +
        `${unsummarized.join(', ')}.`,
    wideLines.length > 0 && `Shorten these lines to ${maxColumns} columns: ${wideLines.join(', ')}.`,
    listPrograms(task, 'mistakes').length === 0 && 'Add a mistake: a plausible program that fails.',
    !coversTask(loadInterviewQuestions(root, track)) &&
      `Add ${task.number} to the "tasks" of a new or existing question in exercises/study/interview.md.`,
    !coversTask(loadConcepts(root, track)) &&
      `Add ${task.number} to the "tasks" of each concept it uses in exercises/study/concepts.md.`,
    !coversTask(loadPrerequisites(root, track)) &&
      'The task has no prerequisites. ' +
        `Add one to "builds" in grader/task.json, or add ${task.number} to a "from" in exercises/study/prerequisites.md.`,
    unverified.length > 0 &&
      `README.md has numbers that aren't in its grader: ${unverified.join(', ')}. ` +
        'Verify them in test/course/track/task-numbers.test.ts.',
    ...findHeadingMismatches(sections, checks),
  ].filter((warning) => warning !== false)
}

/**
 * Finds decimals and percentages in README.md that could go stale, because no test reads the text and they appear in
 * neither the task's code nor its tests. Ignores plain integers, which are mostly names, years and simple counts.
 */
function findUnverifiedNumbers(root: string, task: Task): string[] {
  const tests = path.join(root, 'test')
  // The published package doesn't include tests.
  if (!existsSync(tests)) return []
  const taskTests = readSources(path.join(tests, path.relative(root, task.folder)))
  const sharedTest = readFileSync(path.join(tests, 'course', 'track', 'task-numbers.test.ts'), 'utf8')
  if (taskTests.includes('README.md') || sharedTest.includes(`'${task.number}'`)) return []
  const code = readSources(task.folder) + taskTests
  const numbers = new Set(code.match(/\b\d[\d_]*(\.\d+)?\b/g)?.map(parseNumber))
  return extractQuantities(readTaskText(task)).filter((quantity) => {
    const value = parseNumber(quantity)
    // Code uses milliseconds for seconds and fractions for percentages.
    return ![value, value * 1000, value / 100].some((equivalent) => numbers.has(equivalent))
  })
}

/** Matches "0.9 s" and "20%", but not a bare "1.4", which is a task or version number. */
function extractQuantities(text: string): string[] {
  const prose = text.replace(/```[\s\S]*?```|`[^`]*`/g, '')
  return prose.match(/(?<![\d.,])\d[\d,]*(\.\d+)?\s?%|(?<![\d.,])\d[\d,]*\.(\d+\s(s|ms)|\d{2,})\b/g) ?? []
}

function parseNumber(quantity: string): number {
  return Number.parseFloat(quantity.replace(/[_,]/g, ''))
}

function readSources(folder: string): string {
  if (!existsSync(folder)) return ''
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(path.join(folder, file), 'utf8'))
    .join('\n')
}
