import type { Explanation } from './explanation.ts'
import type { Diagnosis, Report } from './report.ts'

/** A wrong name: in the code, as a message's destination, or as its type. Every view states it first. */
export type Slip = NonNullable<Explanation['slip']>
export type NameSlip = Extract<Slip, { kind: 'unknown-name' }>

/** What the compiler found in one version of a program. It depends on the machine, so it's never saved or in `--json`. */
export type CompilerFindings = { programHash: string; slips: NameSlip[] }

/** Whether the learner's own code ran and failed. */
export function mayHaveSlip({ verdict, isStub, isUnsupported }: Report): boolean {
  return !isStub && !isUnsupported && !['passed', 'inconclusive', 'build-error'].includes(verdict)
}

/** These say only that nothing was sent, which is also the usual symptom of a wrong name. */
const genericMistakes = ['never-forwards', 'no-timer']

/** The finding to show with `report`. There's none if the compiler saw another version of the program. */
export function selectNameSlip(report: Report, findings: CompilerFindings | undefined): NameSlip | undefined {
  if (findings?.programHash !== report.programHash || !mayHaveSlip(report)) return undefined
  const { slips } = findings
  const thrown = slips.find(({ file, line }) => file === report.file && line === report.line)
  if (thrown) return { ...thrown, isCause: true }
  // Nothing proves that a name which didn't throw caused the failure, so it can't displace a specific cause.
  const hasCause = report.slip?.isCause || report.mistakes.some(({ slug }) => !genericMistakes.includes(slug))
  const suspect = slips.find(({ isCause }) => isCause)
  if (suspect && !hasCause) return suspect
  const remark = suspect ?? slips[0]
  return remark && !report.slip ? { ...remark, isCause: false } : undefined
}

/** A slip replaces a detector's guess, but not what reruns showed. */
export function displacesCause(slip: Slip, { unusualData }: Pick<Diagnosis, 'unusualData'>): boolean {
  return slip.isCause && unusualData === undefined
}

export function addSlipToExplanation(explanation: Explanation, slip: Slip | undefined): Explanation {
  if (slip === undefined) return explanation
  const { cause } = explanation
  return { ...explanation, slip, cause: cause && displacesCause(slip, cause) ? undefined : cause }
}

export function addSlipToReport(report: Report, slip: Slip | undefined): Report {
  if (slip === undefined) return report
  const { mistakes, explanation, endedIn } = report
  // A wrong name throws in any run, so what's unusual about this run would only mislead.
  const hasThrown = slip.kind === 'unknown-name' && slip.file === report.file && slip.line === report.line
  return {
    ...report,
    slip,
    mistakes: mistakes.filter((mistake) => !displacesCause(slip, mistake)),
    ...(hasThrown && endedIn && { endedIn: { ...endedIn, circumstances: [] } }),
    ...(explanation && { explanation: addSlipToExplanation(explanation, slip) }),
  }
}
