import type { ProblemProgram, ProblemRun } from '../../grading/lesson/run-problem.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { sanitize, wrapIndented } from '../format/text.ts'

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
