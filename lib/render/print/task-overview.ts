import type { CheckDescription } from '../../course/track/task-sections.ts'
import type { ProblemProgram, ProblemRun } from '../../grading/lesson/run-problem.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { measureWidth, sanitize, wrapIndented } from '../format/text.ts'

/** A heading across the whole width, for one part of a task: its problem, goal or checks. */
export function renderTaskHeading(title: string, { symbols, paint, width }: RenderOptions): string {
  const label = `${symbols.rule.repeat(2)} ${title} `.trimStart()
  return paint('quiet', label + symbols.rule.repeat(Math.max(0, width - measureWidth(label))))
}

export function renderCheckNames(
  checks: CheckDescription[],
  { symbols, paint, width }: RenderOptions,
): string[] {
  return checks.flatMap(({ name, isStar }) =>
    wrapIndented(`  ${isStar ? paint('star', symbols.noStar) : paint('quiet', symbols.empty)} `, name, width),
  )
}

/** task.md writes every star's heading with ★, which on screen means that the star has been earned. */
export function markStarHeadings(
  details: string,
  { star, noStar }: RenderOptions['symbols'],
  earned: readonly string[] = [],
): string {
  return details.replace(/^### ★ (.+)$/gm, (_, name: string) => {
    const isEarned = earned.includes(name.trim())
    // Screen-reader mode has no glyph for an unearned star.
    if (noStar === '') return `### ${name}, ${isEarned ? 'star earned' : 'earns a star'}`
    return `### ${isEarned ? star : noStar} ${name}`
  })
}

export function formatProblemProgram(program: ProblemProgram): string {
  switch (program.kind) {
    case 'own':
      return `Your program for ${program.task}`
    case 'solution':
      return `Our solution to ${program.task}`
    case 'example':
      return 'A simple design'
  }
}

/** Whose program ran, and how it fell short. */
export function renderProblemOutcome(
  { program, failure }: ProblemRun,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const text = `${paint('strong', `${formatProblemProgram(program)}:`)} ${sanitize(failure.message)}`
  return wrapIndented(`${paint('bad', symbols.failed)} `, text, width)
}
