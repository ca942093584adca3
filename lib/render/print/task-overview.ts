import type { History } from '../../analysis/history/history.ts'
import type { CheckDescription } from '../../course/track/task-sections.ts'
import type { ProblemProgram, ProblemRun } from '../../grading/lesson/run-problem.ts'
import { type Paint, paintPlain } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { measureWidth, sanitize, wrap, wrapIndented } from '../format/text.ts'
import { renderWholeHistory } from '../pictures/history/history-text.ts'

/** Longer lines of prose are hard to read. */
export const maxLessonWidth = 80

/** `example` is set if the task has one, which is then the problem's run too. */
export type LoadedProblem = ProblemRun & { example?: { setup: string; table: History } }

/** A heading across the whole width, for one part of a task: its problem, idea, goal or checks. */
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

/** README.md writes every star's heading with ★, which on screen means that the star has been earned. */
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

export function formatProblemTitle(program: ProblemProgram): string {
  switch (program.kind) {
    case 'own':
      return `Demonstration with your program for ${program.task}`
    case 'solution':
      return `Demonstration with our solution to ${program.task}`
    case 'example':
      return 'Demonstration with a simple design'
  }
}

/** Red tells learners that they've failed. A problem's run is meant to fall short, so it gets a milder color. */
export function toDemonstrationStyle<Style extends Pick<RenderOptions, 'paint'>>(style: Style): Style {
  const { paint } = style
  const paintWithoutRed: Paint = (tone, text) => paint(tone === 'bad' ? 'warn' : tone, text)
  return { ...style, paint: paint === paintPlain ? paint : paintWithoutRed }
}

/** Whose program ran, in what situation, and how it fell short. */
export function renderProblemOutcome(
  { program, failure, example }: LoadedProblem,
  { width, paint }: RenderOptions,
): string[] {
  return [
    ...wrap(paint('title', formatProblemTitle(program)), width),
    ...(example ? wrap(example.setup, width) : []),
    ...wrap(`${paint('strong', 'What happened:')} ${sanitize(failure.message)}`, width),
  ]
}

/** Empty if the task has no example. */
export function renderProblemTable({ example }: LoadedProblem, style: RenderOptions): string[] {
  return example ? renderWholeHistory(example.table, toDemonstrationStyle(style)) : []
}

export function describeNewerStub(task: string): string {
  return `This lesson has a newer stub than yours. Get it: npx workbench reset ${task}`
}
