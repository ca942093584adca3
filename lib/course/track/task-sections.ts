import type { Task } from './task.ts'
import { readTaskText } from './task-text.ts'

/**
 * A task's text in two layers, as Markdown: what a learner needs to begin, and the details. What the details say of each
 * check stands below its name, so the names are the list of what is graded.
 */
export type TaskSections = { overview: string; checks: CheckDescription[]; details: string }

/** `rule` is what the check enforces, in a sentence or two: the first paragraph below its name. */
export type CheckDescription = { name: string; gold: boolean; rule: string }

export function readTaskSections(task: Task): TaskSections {
  const [overview = '', details = ''] = readTaskText(task).split(/^(?=## Details$)/m)
  const [, sections = ''] = details.split(/^## /m)
  return { overview, checks: [...sections.matchAll(checkSection)].flatMap(checksOf), details }
}

/** Checks that share their rule stand one below the other, and the rule below the last. */
const checkSection = /((?:^### .+\n+)+)((?:.+\n?)+)/gm

function checksOf([, headings = '', rule = '']: RegExpMatchArray): CheckDescription[] {
  return [...headings.matchAll(/^### (★ )?(.+)$/gm)].map(([, star, name = '']) => ({
    ...{ name: name.trim(), gold: star !== undefined },
    rule: rule.trim().split(/\s+/).join(' '),
  }))
}

/** Where the headings of the details and the checks that are graded differ, as sentences that say what to do. */
export function findHeadingMismatches(
  { checks }: Pick<TaskSections, 'checks'>,
  graded: { name: string; gold?: boolean }[],
): string[] {
  const headings = checks.map(headingOf)
  const wanted = graded.map(headingOf)
  return [
    ...wanted.filter((heading) => !headings.includes(heading)).map(noSection),
    ...headings.filter((heading) => !wanted.includes(heading)).map(noCheck),
  ]
}

const headingOf = ({ name, gold }: { name: string; gold?: boolean }) =>
  `### ${gold === true ? '★ ' : ''}${name}`
const noSection = (heading: string) =>
  `The details in task.md say nothing of a check: add "${heading}", and below it what the check enforces.`
const noCheck = (heading: string) =>
  `"${heading}" in the details of task.md is the name of no check: call it as grader.ts does.`
