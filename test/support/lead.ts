import { findLeadingCheck, type Report } from '../../lib/report/report.ts'
import { parseRunId } from '../../lib/report/run-id.ts'
import { findCauseStep } from '../../lib/rules/checks/steps.ts'

/** What a report leads with, all of which its replay must repeat. */
export function describeLead(report: Report) {
  const { id, reason, value, nodes, at, steps = [] } = findLeadingCheck(report) ?? {}
  return { fatalError: report.fatalError, id, reason, value, nodes, at, node: findCauseStep(steps)?.node }
}

export function getOfferedRun(report: Report) {
  const id = parseRunId(report.endedIn?.replay ?? findLeadingCheck(report)?.replay ?? '')
  if (id === undefined) throw new Error('The report offers no replay.')
  return id
}
