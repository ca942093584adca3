import { describe, expect, it } from 'vitest'
import { fail, holds } from '../../../lib/grading/checks/finding.ts'
import { step } from '../../../lib/grading/checks/steps.ts'
import type { Check } from '../../../lib/grading/grade/grader.ts'
import { ResultCollector } from '../../../lib/grading/grade/result-collector.ts'
import type { MessageBudget } from '../../../lib/simulator/trace/plan.ts'
import { createTestGrader } from '../../support/grader.ts'
import { simulateProgram } from '../../support/run.ts'

/** n1 sends n2 nine messages, one every 100 ms. */
const runWith = (messageBudget: MessageBudget) =>
  simulateProgram(
    (node) => {
      node.on('ping', () => {})
      if (node.id === 'n1') node.every(100, () => node.send('n2', { type: 'ping' }))
    },
    { scenario: 'load', nodes: ['n1', 'n2'], until: 1000, messageBudget },
  )

describe('a message budget', () => {
  it('stops the run at the first message over the limit', () => {
    expect(runWith({ limit: 3, from: 0 }).trace.end).toMatchObject({ cap: 'message-budget', at: 400 })
    expect(runWith({ limit: 9, from: 0 }).trace.end.kind).toBe('finished')
  })

  it('ignores earlier messages', () => {
    expect(runWith({ limit: 3, from: 300 }).trace.end).toMatchObject({ cap: 'message-budget', at: 600 })
  })

  const { trace } = runWith({ limit: 3, from: 0 })
  const otherCheck: Check = {
    id: 'other',
    name: 'Other',
    scenarios: ['load'],
    modes: [],
    evaluate: () => holds,
  }
  const costCheck: Check = {
    ...otherCheck,
    id: 'cost',
    modes: ['partial-runs'],
    evaluate: () => fail({ reason: 'too-many-messages', message: '', steps: [step.note(0, '')] }),
  }
  const collect = (checks: Check[]) => {
    const collector = new ResultCollector({ ...createTestGrader(), checks }, [])
    collector.addRun(trace)
    collector.selectFailure()
    return collector
  }

  it("is reported as the cost check's failure", () => {
    const collector = collect([costCheck, otherCheck])
    expect(collector.fatalTrace).toBeUndefined()
    expect(collector.results('1.1').map(({ status }) => status)).toEqual(['failed', 'skipped'])
  })

  it('is fatal if no check fails, so that a stopped run never passes', () => {
    expect(collect([otherCheck]).fatalTrace).toBe(trace)
  })
})
