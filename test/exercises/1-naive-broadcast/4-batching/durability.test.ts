import { describe, expect, it } from 'vitest'
import { keepsAckedValues } from '../../../../exercises/1-naive-broadcast/4-batching/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const crashPlan: Partial<Plan> = {
  topology: { n1: ['n2'], n2: ['n1'] },
  operations: [broadcast(100, 'n1', 42)],
  faults: [{ kind: 'crash', node: 'n1', at: 101 }],
  until: 1000,
}

describe('keepsAckedValues', () => {
  it('accepts a value that was forwarded before the crash', () => {
    expect(applyRule(keepsAckedValues, simulateProgram(sendOnceProgram, crashPlan))).toEqual({
      kind: 'holds',
    })
  })

  it('rejects an acknowledged value that was only stored locally', () => {
    const failure = expectFailure(applyRule(keepsAckedValues, simulateProgram(storeOnlyProgram, crashPlan)))
    expect(failure).toMatchObject({ reason: 'acked-value-lost', at: 101, value: 42 })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n1', to: 'n2' } })
  })

  it('allows an unacknowledged value to be lost', () => {
    const neverAcks: ProgramMain = (node) => {
      storeOnlyProgram(node)
      node.on('broadcast', () => {})
    }
    expect(applyRule(keepsAckedValues, simulateProgram(neverAcks, crashPlan))).toEqual({ kind: 'holds' })
  })
})
