import type { z } from 'zod'
import { unusualDataTag, unusualDataTopic } from '../course/track/data-hint.ts'
import { blockedTag } from '../course/track/lock-hints.ts'
import type { reportSchema } from './report-schema.ts'

/** The result of grading one program. The terminal, `--json`, JUnit and HTML output all derive from it. */
export type Report = z.infer<typeof reportSchema>
export type Verdict = Report['verdict']
export type CheckResult = Report['checks'][number]

/** A build error or an abnormal exit, as the fields of a report. */
export type FatalError = Pick<
  Report,
  | 'verdict'
  | 'fatalError'
  | 'line'
  | 'sourceLine'
  | 'frame'
  | 'endedIn'
  | 'isUnsupported'
  | 'needsRuntime'
  | 'growth'
  | 'dataRace'
  | 'isStorm'
  | 'isDisturbed'
  | 'isGoLoop'
>

/** A known mistake that was detected in a trace. */
export type Diagnosis = Report['mistakes'][number]

/** Faults that a task or `--nemesis` calls for, but that can't be injected into real processes on this platform. */
export type UninjectedFaults = NonNullable<Report['realTime']>['uninjectedFaults']

/** What one run says about a program. */
export type RunOutcome =
  | 'holds'
  /** Heavy traffic stopped the run before any required check had failed. */
  | 'inconclusive'
  /** Traffic rules failed, but no other required check did. */
  | 'over-budget'
  | 'incorrect'
  /** The program crashed, hung or, in real time, caused a storm. */
  | 'fatal'

/** The failure that every view leads with. There's none after a fatal error, and it's a star only in a replay. */
export function findLeadingCheck(report: Report): CheckResult | undefined {
  if (report.fatalError !== '') return undefined
  return (
    failedChecks(report)[0] ?? report.checks.find(({ isLeading, status }) => isLeading && status === 'failed')
  )
}

/** Excludes stars, which can't fail a task. The leading check comes first. Traffic rules come last, because correctness matters more. */
export function failedChecks({ checks }: Pick<Report, 'checks'>): CheckResult[] {
  const rank = ({ isLeading, traffic }: CheckResult) => (isLeading ? 0 : traffic ? 2 : 1)
  return checks
    .filter(({ required, status }) => required && status === 'failed')
    .sort((a, b) => rank(a) - rank(b))
}

/** Whether an error ended the grading before any check failed. Hints are about checks, so none applies. */
export function hasOnlyError({ verdict, checks }: Pick<Report, 'verdict' | 'checks'>): boolean {
  return verdict === 'threw' && checks.every(({ status }) => status !== 'failed')
}

/** Presents a diagnosis of unusual data, or a blocked goroutine, as a failed check, so that hints can follow it. */
export function listHintedCauses({
  mistakes,
  explanation,
}: Pick<Report, 'mistakes' | 'explanation'>): CheckResult[] {
  const present = (id: string, name: string, message: string): CheckResult[] => [
    { id, name, required: true, status: 'failed', message },
  ]
  if (explanation?.isBlocked && explanation.cause)
    return present(blockedTag, explanation.cause.title, explanation.cause.observed)
  return mistakes.flatMap(({ unusualData, evidence }) =>
    unusualData ? present(unusualDataTag, unusualDataTopic, evidence) : [],
  )
}

/** Gives the check that a diagnosis explains its slug, so that hints can follow it. */
export function addLikelyCause(
  checks: CheckResult[],
  diagnosis: Diagnosis | undefined,
): (CheckResult & { cause?: string })[] {
  return checks.map((check) => (check.id === diagnosis?.check ? { ...check, cause: diagnosis.slug } : check))
}

/** The failed checks in order of importance, then the missed stars. A stub has nothing to fix yet. */
export function listFailuresAndMissedStars(report: Pick<Report, 'checks' | 'isStub'>): CheckResult[] {
  if (report.isStub) return []
  const stars = report.checks.filter(({ required, status }) => !required && status === 'failed')
  return [...failedChecks(report), ...stars]
}

/** The fatal error, followed by what the run was doing when it ended. */
export function describeFatalError({ fatalError, endedIn }: Pick<Report, 'fatalError' | 'endedIn'>): string {
  return [fatalError, ...(endedIn?.circumstances ?? [])].join(' ')
}
