import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Track } from './load.ts'
import { buildTaskScaffold } from './scaffold.ts'
import { listPrograms, solutionsFolder } from './solutions.ts'
import { loadConcepts } from './study/concepts.ts'
import { loadInterviewQuestions } from './study/interview.ts'
import { loadPrerequisites } from './study/prerequisites.ts'
import type { Task } from './task.ts'
import { findHeadingMismatches, readTaskSections } from './task-sections.ts'
import { readTaskHints } from './task-text.ts'
import { findUnverifiedNumbers } from './unverified-numbers.ts'

/**
 * What a task still lacks, as sentences that say what to do. `checks` are its grader's. That its programs do what they
 * should is proved apart.
 */
export function lintTask(
  root: string,
  track: Track,
  task: Task,
  checks: { name: string; gold?: boolean }[],
): string[] {
  const has = (entries: { tasks: string[] }[]) => entries.some(({ tasks }) => tasks.includes(task.number))
  const below = (folder: string) => path.relative(root, folder)
  const examples = [...buildTaskScaffold(root, task)]
    .filter(([file, text]) => existsSync(file) && readFileSync(file, 'utf8') === text)
    .map(([file]) => below(file))
  const hints = readTaskHints(task).length
  const variants = listPrograms(task, 'variants')
  const figures = findUnverifiedNumbers(root, task)
  const gaps: [isOpen: boolean, sentence: string][] = [
    [examples.length > 0, stillExamples(examples)],
    [hints < fewestHints, fewHints(hints)],
    [variants.length < fewestVariants, fewVariants(variants.length, below(solutionsFolder(task)))],
    [!variants.some((file) => file.endsWith('.js')), noJavaScript],
    [listPrograms(task, 'mistakes').length === 0, noMistake],
    [!has(loadInterviewQuestions(root, track)), noQuestion(task)],
    [!has(loadConcepts(root, track)), noConcept(task)],
    [!has(loadPrerequisites(root, track)), noPrerequisite(task)],
    [figures.length > 0, looseFigures(figures)],
  ]
  return [
    ...gaps.filter(([isOpen]) => isOpen).map(([, sentence]) => sentence),
    ...findHeadingMismatches(readTaskSections(task), checks),
  ]
}

const fewestHints = 3
const fewestVariants = 2

const stillExamples = (files: string[]) =>
  `${files.join(', ')}: the example is still there. Write your own in its place, or delete it.`
const fewHints = (hints: number) =>
  `hints.md has ${hints} of at least ${fewestHints} hints: add "## Hint ${hints + 1}", which says more than the last.`
const fewVariants = (variants: number, folder: string) =>
  `${folder}/variants has ${variants} of at least ${fewestVariants} programs: write one that passes by other means than the solution.`
const noJavaScript = 'No variant is in JavaScript: write one, for those who learn without TypeScript.'
const noMistake = 'No mistake is known: write a program that a learner could honestly write, and that fails.'
const noQuestion = ({ number }: Task) =>
  `No interview question is about it: write one in exercises/study/interview.md, or add ${number} to the "tasks" of one that the task prepares for.`
const noConcept = ({ number }: Task) =>
  `No concept names it: add ${number} to the "tasks" of those in exercises/study/concepts.md that the task uses.`
const noPrerequisite = ({ number }: Task) =>
  `Nothing says what it takes for granted: name a task that it builds on in the head of task.md, such as "builds: 1.1", or add ${number} to a "from" in exercises/study/prerequisites.md.`
const looseFigures = (figures: string[]) =>
  `task.md has figures that its grader doesn't: ${figures.join(', ')}. Work them out in test/course/track/task-figures.test.ts, so that the text can't go wrong unnoticed.`
