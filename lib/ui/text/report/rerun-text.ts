import type { GradeEvent } from '../../../grading/grade/grade-event.ts'
import type { RenderOptions } from '../render-options.ts'
import { sanitize, wrapIndented } from '../text.ts'

/** Whether a run that somebody saw fail holds now. */
export function renderRerunResult(
  { id, trace, failed }: GradeEvent & { kind: 'again' },
  { paint, symbols, width }: RenderOptions,
): string[] {
  const run = `The run ${id}`
  const bad = (sentence: string) => wrapIndented(paint('bad', `${symbols.failed} `), sentence, width)
  if (trace.end.kind !== 'finished') return bad(`${run} does not come to its end now.`)
  const check = failed.find(({ required }) => required)
  if (check !== undefined) return bad(`${run} still fails. ${sanitize(check.message)}`)
  return wrapIndented(paint('good', `${symbols.passed} `), `${run} holds now.`, width)
}
