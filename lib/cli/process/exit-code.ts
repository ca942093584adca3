import type { Report } from '../../report/report.ts'

/** 0 if every program passed, 1 if any failed, and 3 if none failed but one has no verdict. */
export function getExitCode(reports: Pick<Report, 'verdict' | 'isUnsupported'>[]): number {
  const others = reports.filter(({ verdict }) => verdict !== 'passed')
  if (others.length === 0) return 0
  return others.every(({ verdict, isUnsupported }) => verdict === 'inconclusive' || isUnsupported) ? 3 : 1
}
