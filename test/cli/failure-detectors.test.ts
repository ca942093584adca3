import path from 'node:path'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { findCauseStep } from '../../lib/grading/checks/steps.ts'
import type { CheckResult } from '../../lib/grading/grade/report.ts'
import { runWorkbench } from './in-process.ts'

it.each([
  ['5.1', '1-swim/mistakes/drops-at-once.ts', 'live-member-dropped', 'n6', 'n5'],
  ['5.2', '2-phi-accrual/mistakes/outage-is-a-gap.ts', 'wrong-phi', 'n1', 'n2'],
])(
  '%s blames the observer, not the member that it misjudged',
  async (task, program, reason, observer, member) => {
    const file = path.join(findPackageRoot(), 'solutions/5-beyond-the-track', program)
    const { stdout } = await runWorkbench(['grade', task, '--file', file, '--json'])
    const checks: CheckResult[] = JSON.parse(stdout).reports[0].checks
    const failure = checks.find((check) => check.reason === reason)
    expect(findCauseStep(failure?.steps ?? [])?.node).toBe(observer)
    // The report uses `value` to choose which member to chart.
    expect(failure?.value).toBe(member)
  },
)
