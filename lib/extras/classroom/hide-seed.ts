import type { Report } from '../../report/report.ts'

/** The report to render for a learner. Late work is graded on the same seed, and a run's seed or ID reveals it. */
export function hideSeed(report: Report): Report {
  const { checks, endedIn, measured, notes } = report
  return {
    ...report,
    checks: checks.map((check) => ({ ...check, seed: undefined, replay: undefined })),
    endedIn: endedIn && { ...endedIn, replay: undefined },
    measured: measured && { scenario: measured.scenario },
    // This note lists run IDs.
    notes: notes?.filter(({ id }) => id !== 'unfair-runs'),
  }
}
