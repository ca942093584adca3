import type { EarlyVerdict } from '../../report/grade-event.ts'
import type { CheckResult } from '../../report/report.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { pluralize, sanitize, wrap, wrapIndented } from '../format/text.ts'
import { describeUnfinishedCheck } from '../wording/check-wording.ts'
import { describeEarlyVerdict } from '../wording/verdict-wording.ts'

/** What a grading has shown so far. `held` counts runs, and `failure` is the first one. */
export type PartialGrading = {
  done: number
  runs: number
  /** The required checks. */
  checks: { id: string; name: string; held: number; failure?: CheckResult | undefined }[]
  hasFatalRun?: true
  verdict?: EarlyVerdict
}

/** A check that has held so far gets no check mark, because a later run could break it. */
export function renderInterruptedGrading(
  task: string,
  { done, runs, checks, hasFatalRun, verdict }: PartialGrading,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const outcome = verdict ? `Verdict: ${describeEarlyVerdict(verdict).label}.` : 'No verdict yet.'
  const renderFailure = (text: string) => wrapIndented(paint('bad', `${symbols.failed} `), text, width)
  return [
    ...wrap(
      paint('strong', `${task} Interrupted after ${done} of ${pluralize(runs, 'run')}. ${outcome}`),
      width,
    ),
    ...(hasFatalRun ? renderFailure('A run ended with an error.') : []),
    ...checks.flatMap(({ name, held, failure }) => {
      if (failure) return [...renderFailure(name), ...wrapIndented('  ', sanitize(failure.message), width)]
      const status = describeUnfinishedCheck(held > 0)
      return wrapIndented(`${symbols.skipped} `, `${name} ${paint('quiet', `(${status})`)}`, width)
    }),
  ]
}
