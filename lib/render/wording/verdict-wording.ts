import { formatDuration, pluralize } from '../../common/format.ts'
import { languageNames } from '../../common/language.ts'
import { sanitize } from '../../common/sanitize.ts'
import type { EarlyVerdict, GradingStage } from '../../report/grade-event.ts'
import type { Report, Verdict } from '../../report/report.ts'
import type { Tone } from '../format/paint.ts'
import { noVerdictGlyph, type Symbols, unicodeSymbols } from '../format/symbols.ts'
import { formatFailureCount } from './check-wording.ts'

const labels: { readonly [V in Verdict]: string } = {
  passed: 'passed',
  violated: 'not yet',
  'build-error': 'does not build',
  threw: 'failed with an error',
  stuck: 'got stuck',
  'out-of-memory': 'ran out of memory',
  'budget-exceeded': 'exceeded a resource limit',
  inconclusive: 'no verdict',
}

export function getVerdictBadge(
  verdict: Verdict,
  symbols: Pick<Symbols, 'passed' | 'failed'>,
): { glyph: string; tone: Tone } {
  if (verdict === 'inconclusive') return { glyph: noVerdictGlyph, tone: 'warn' }
  return verdict === 'passed'
    ? { glyph: symbols.passed, tone: 'good' }
    : { glyph: symbols.failed, tone: 'bad' }
}

type OverBudget = NonNullable<Report['overBudget']>

export const formatShortBudgetLabel = ({ isOnlySlow }: OverBudget) =>
  isOnlySlow ? 'too slow' : 'over budget'

export function formatBudgetLabel(overBudget: OverBudget): string {
  const label = formatShortBudgetLabel(overBudget)
  return overBudget.isCorrect ? `correct, but ${label}` : label
}

function describeOverBudget({ isCorrect, isOnlySlow }: OverBudget, notes: Report['notes']): string {
  const correct = isCorrect ? 'Correct' : 'Correct as far as checked'
  if (isOnlySlow) return `${correct}, but values spread too slowly.`
  if (notes?.some(({ id }) => id === 'stopped-run' || id === 'skipped-runs'))
    return "Over this task's budget, and too heavy to check in full."
  return `${correct}, but over this task's budget.`
}

export function describeEarlyVerdict({ verdict, isStub, passedWith, overBudget, isStorm }: EarlyVerdict): {
  label: string
  tone: Tone
} {
  if (isStub) return { label: formatStubLabel(passedWith), tone: 'strong' }
  if (isStorm) return { label: 'caused a message storm', tone: 'bad' }
  if (overBudget) return { label: formatBudgetLabel(overBudget), tone: 'warn' }
  return {
    label: verdict === 'violated' ? 'failed' : labels[verdict],
    tone: getVerdictBadge(verdict, unicodeSymbols).tone,
  }
}

export const stageLabels: Record<GradingStage, string> = {
  building: 'building',
  'checking-races': 'checking for data races',
  debriefing: 'preparing the debrief',
}

/** The journal may have been edited, so an unknown verdict is shown as is. */
export function formatVerdictLabel(verdict: string): string {
  return Object.hasOwn(labels, verdict) ? labels[verdict as Verdict] : verdict
}

export function formatStubLabel(passedWith: Report['passedWith']): string {
  return passedWith ? 'passed earlier, not regraded' : 'not started'
}

export const goLoopVerdict = "No verdict: a goroutine kept looping, and the simulator can't preempt it."
export const dataRaceVerdict = 'The program has a data race.'

type ReportSummary = Pick<Report, 'verdict' | 'checks' | 'durationMs'> & Partial<Report>

/** What follows a result's label in a workspace with both languages, as in "passed (Go)". */
export function formatLanguageSuffix({ language }: Pick<Report, 'language'>): string {
  return language ? ` (${languageNames[language]})` : ''
}

/** A report's headline. */
export function describeVerdict(report: ReportSummary): string {
  const { verdict, durationMs, language } = report
  const special = describeSpecialCase(report)
  const isTimed = !special && durationMs !== 0 && ['passed', 'violated', 'inconclusive'].includes(verdict)
  const details = [language && languageNames[language], isTimed && formatDuration(Math.round(durationMs))]
  const suffix = details.filter(Boolean).join(', ')
  return (special ?? describeOutcome(report)) + (suffix && ` (${suffix})`)
}

function describeSpecialCase(report: ReportSummary): string | undefined {
  const { isStub, passedWith, isUnsupported, dataRace } = report
  if (passedWith) return `The file is still the stub. Your pass with ${sanitize(passedWith)} still counts.`
  if (isStub) return 'Not started: the file is still the stub.'
  if (isUnsupported) return 'Not graded: the sandbox lacks a feature that the program needs.'
  if (report.isDisturbed) return "No verdict: the workbench's reads changed the program's timing."
  if (report.isGoLoop) return goLoopVerdict
  return dataRace ? dataRaceVerdict : undefined
}

function describeOutcome(report: ReportSummary): string {
  const { verdict, checks, isStorm, overBudget, notes } = report
  switch (verdict) {
    case 'passed':
      return describePass(report)
    case 'violated':
      if (overBudget) return describeOverBudget(overBudget, notes)
      return `Not yet: ${formatFailureCount({ checks })}.`
    case 'build-error':
      return 'The program does not build.'
    case 'threw':
      // Also the verdict for a node that exited or broke the protocol, where nothing may have thrown.
      return 'The program failed with an error.'
    case 'stuck':
      return 'The program got stuck.'
    case 'out-of-memory':
      return 'The program ran out of memory.'
    case 'budget-exceeded':
      return isStorm ? 'The program caused a message storm.' : 'The program exceeded a resource limit.'
    case 'inconclusive':
      return 'No verdict: a run was too heavy to finish.'
  }
}

/** Says "Passed" only of a whole grading that ran every required check. */
function describePass({ checks, isReplay, realTime }: ReportSummary): string {
  if (checks.some(({ isLeading, status }) => isLeading && status === 'failed'))
    return 'This run misses a star.'
  const required = checks.filter((check) => check.required && !check.notApplicable)
  const passedCount = required.filter(({ status }) => status === 'passed').length
  // In a replay, other runs may give such a check something to judge.
  const unjudgedCount = isReplay ? 0 : required.filter(({ nothingToJudge }) => nothingToJudge).length
  const skippedCount = required.length - passedCount - unjudgedCount
  const unjudged = `${unjudgedCount} had nothing to judge`
  if (skippedCount > 0) {
    const unjudgedClause = unjudgedCount > 0 ? `${unjudged}, ` : ''
    const summary = `${pluralize(passedCount, 'check')} passed, ${unjudgedClause}and ${skippedCount} can only be checked`
    return realTime === undefined
      ? `No failures in this run: ${summary} in other runs.`
      : `No failures: ${summary} in simulated time.`
  }
  if (isReplay) return 'No failures in this run.'
  if (unjudgedCount > 0)
    return `Passed: ${pluralize(passedCount, 'check holds', 'checks hold')}, and ${unjudged}.`
  return `Passed: ${required.length === 1 ? 'the check holds' : `all ${required.length} checks hold`}.`
}

export const formatPassStands = (reason: string) => `Your pass stands, because ${reason}.`
