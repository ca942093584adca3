import type { Task } from './task.ts'
import { readTaskText } from './task-text.ts'

/** A task's Markdown, split at "## Details". The details have a `### ` heading for each check. */
export type TaskSections = { overview: string; checks: CheckDescription[]; details: string }

/** `rule` is the first paragraph under the check's heading. */
export type CheckDescription = { name: string; gold: boolean; rule: string }

export function readTaskSections(task: Task): TaskSections {
  const [overview = '', details = ''] = readTaskText(task).split(/^(?=## Details$)/m)
  const [, sections = ''] = details.split(/^## /m)
  return { overview, checks: [...sections.matchAll(checkSection)].flatMap(parseCheckSection), details }
}

/** Consecutive headings share the paragraph that follows them. */
const checkSection = /((?:^### .+\n+)+)((?:.+\n?)+)/gm

function parseCheckSection([, headings = '', rule = '']: RegExpMatchArray): CheckDescription[] {
  return [...headings.matchAll(/^### (★ )?(.+)$/gm)].map(([, star, name = '']) => ({
    name: name.trim(),
    gold: star !== undefined,
    rule: rule.trim().split(/\s+/).join(' '),
  }))
}

/** Compares the headings in task.md with the grader's checks and returns a message for each mismatch. */
export function findHeadingMismatches(
  { checks }: Pick<TaskSections, 'checks'>,
  graderChecks: { name: string; gold?: boolean }[],
): string[] {
  const headings = checks.map(formatHeading)
  const expected = graderChecks.map(formatHeading)
  return [
    ...expected
      .filter((heading) => !headings.includes(heading))
      .map((heading) => `Add "${heading}" to the details in task.md, and describe what the check enforces.`),
    ...headings
      .filter((heading) => !expected.includes(heading))
      .map((heading) => `"${heading}" in task.md doesn't match a check. Use the name from grader.ts.`),
  ]
}

const formatHeading = ({ name, gold }: { name: string; gold?: boolean }) =>
  `### ${gold === true ? '★ ' : ''}${name}`
