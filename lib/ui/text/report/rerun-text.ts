import type { GradeEvent } from '../../../grading/report/grade-event.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { sanitize, wrapIndented } from '../../format/text.ts'

/** Reports whether a previously failing run passes now. */
export function renderRerunResult(
  { id, trace, failed }: GradeEvent & { kind: 'rerun' },
  { paint, symbols, width }: RenderOptions,
): string[] {
  const run = `The run ${id}`
  const renderFailure = (message: string) => wrapIndented(paint('bad', `${symbols.failed} `), message, width)
  if (trace.end.kind !== 'finished') return renderFailure(`${run} now ends with an error.`)
  const check = failed.find(({ required }) => required)
  if (check !== undefined) return renderFailure(`${run} still fails. ${sanitize(check.message)}`)
  return wrapIndented(paint('good', `${symbols.passed} `), `${run} passes now.`, width)
}
