import { expect, it } from 'vitest'
import { findCauseStep } from '../../lib/rules/checks/steps.ts'
import { gradeAsJson } from './in-process.ts'
import { programPath } from './workbench.ts'

it.each([
  ['5.1', 'mistakes/no-suspicion-period.ts', 'live-member-dropped', 'n1', 'n2'],
  ['5.2', 'mistakes/outage-counted-as-gap.ts', 'wrong-phi', 'n2', 'n1'],
])(
  '%s blames the observer, not the member that it misjudged',
  async (task, program, reason, observer, member) => {
    const { report } = await gradeAsJson([task, '--file', programPath(task, program)])
    const failure = report.checks.find((check) => check.reason === reason)
    expect(findCauseStep(failure?.steps ?? [])?.node).toBe(observer)
    // The report uses `value` to choose which member to chart.
    expect(failure?.value).toBe(member)
  },
)
