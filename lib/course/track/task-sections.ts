import type { Language } from '../../common/language.ts'
import { selectLanguage } from './language-blocks.ts'
import { writeLimitsSection } from './limits.ts'
import { type Prediction, splitIdea } from './prediction.ts'
import { readExerciseFile } from './root.ts'
import type { Task } from './task.ts'
import { readTaskText } from './task-text.ts'

/**
 * A task's Markdown, split at "## Problem", "## Idea", "## Goal" and "## Details". The details have a `### ` heading
 * for each check. The course's protocol is added to both `checks` and `details`.
 */
export type TaskSections = {
  /** The sentence before the first heading, which says what the learner will build. */
  opening: string
  problem: string
  /** Without the prediction's answer. */
  idea: string
  prediction: Prediction | undefined
  goal: string
  checks: CheckDescription[]
  details: string
}

/** `rule` is the first paragraph under the check's heading. */
export type CheckDescription = { name: string; isStar: boolean; rule: string }

export function readTaskSections(task: Task, language: Language = 'ts'): TaskSections {
  const sections = readTaskText(task, language).split(/^(?=## )/m)
  const indexOf = (heading: string) => sections.findIndex((section) => section.startsWith(`## ${heading}\n`))
  const read = (heading: string) => (sections[indexOf(heading)] ?? '').replace(/^.*\n+/, '').trimEnd()
  const protocol = selectLanguage(readExerciseFile('protocol.md'), language, 'protocol.md')
  const rules = `${read('Details')}\n\n${protocol}`
  const checks = [...rules.matchAll(checkSection)].flatMap(parseCheckSection)
  const [first = ''] = sections
  return {
    opening: first.startsWith('## ') ? '' : first.trim(),
    problem: read('Problem'),
    ...splitIdea(read('Idea'), task.number),
    goal: read('Goal'),
    checks: checks.sort((a, b) => Number(a.isStar) - Number(b.isStar)),
    details: [
      '## Details\n',
      rules,
      // A Go grading has no limit runs.
      language === 'go' ? readGoPitfalls() : writeLimitsSection(task.limits),
      ...sections.slice(indexOf('Details') + 1),
    ]
      .filter(Boolean)
      .join('\n'),
  }
}

/** The first section of go-api.md, which has the library's pitfalls. */
function readGoPitfalls(): string {
  return (
    readExerciseFile('go-api.md')
      .replaceAll('\r\n', '\n')
      .split(/^(?=## )/m)[1] ?? ''
  )
}

export function countTaskStars(task: Task): number {
  return readTaskSections(task).checks.filter(({ isStar }) => isStar).length
}

/** Consecutive headings share the paragraph that follows them. */
const checkSection = /((?:^### .+\n+)+)((?:.+\n?)+)/gm

function parseCheckSection([, headings = '', rule = '']: RegExpMatchArray): CheckDescription[] {
  return [...headings.matchAll(/^### (★ )?(.+)$/gm)].map(([, star, name = '']) => ({
    name: name.trim(),
    isStar: star !== undefined,
    rule: rule.trim().split(/\s+/).join(' '),
  }))
}

/** Compares the headings in README.md with the grader's checks and returns a message for each mismatch. */
export function findHeadingMismatches(
  { checks }: Pick<TaskSections, 'checks'>,
  graderChecks: { name: string; isStar?: boolean }[],
): string[] {
  const headings = checks.map(formatHeading)
  const expected = [...new Set(graderChecks.map(formatHeading))]
  return [
    ...expected
      .filter((heading) => !headings.includes(heading))
      .map(
        (heading) => `Add "${heading}" to the details in README.md, and describe what the check enforces.`,
      ),
    ...headings
      .filter((heading) => !expected.includes(heading))
      .map((heading) => `"${heading}" in README.md doesn't match a check. Use the name from grader.ts.`),
  ]
}

const formatHeading = ({ name, isStar }: { name: string; isStar?: boolean }) =>
  `### ${isStar === true ? '★ ' : ''}${name}`
