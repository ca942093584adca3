import { describe, expect, it } from 'vitest'
import { checkDurability } from '../../../../exercises/1-naive-broadcast/4-batching/checks/durability.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

const crashPlan: Partial<Plan> = {
  topology: { n1: ['n2'], n2: ['n1'] },
  operations: [broadcast(100, 'n1', 42)],
  faults: [{ kind: 'crash', node: 'n1', at: 101 }],
  until: 1000,
}

describe('checkDurability', () => {
  it('accepts a value that was forwarded before the crash', () => {
    expect(checkDurability(simulateProgram(sendOnceProgram, crashPlan), workload)).toEqual({ kind: 'holds' })
  })

  it('rejects an acknowledged value that was only stored locally', () => {
    const failure = expectFailure(checkDurability(simulateProgram(storeOnlyProgram, crashPlan), workload))
    expect(failure).toMatchObject({ reason: 'acked-value-lost', at: 101, value: 42 })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n1', to: 'n2' } })
  })

  it('allows an unacknowledged value to be lost', () => {
    const neverAcks: ProgramMain = (node) => {
      storeOnlyProgram(node)
      node.on('broadcast', () => {})
    }
    expect(checkDurability(simulateProgram(neverAcks, crashPlan), workload)).toEqual({ kind: 'holds' })
  })
})
