import { describe, expect, it } from 'vitest'
import { applyRule, fail, skip } from '../../../lib/rules/checks/finding.ts'
import { subjects } from '../../../lib/rules/checks/subjects.ts'
import { type CheckOptions, check, defineGrader } from '../../../lib/rules/grader/define-grader.ts'
import { createTestGrader } from '../../support/grader.ts'
import { sendOnceProgram } from '../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../support/run.ts'

const run = simulateProgram(sendOnceProgram, {
  operations: [
    broadcast(100, 'n1', 42),
    broadcast(300, 'n2', 43),
    read(400, 'n1'),
    request(500, 'n1', 'unknown'),
  ],
  faults: [{ kind: 'loss', from: 200, to: 400, probability: 1 }],
})

describe('a run', () => {
  it('lists every request, but only the successful ones as exchanges', () => {
    expect(run.requests().map(({ request }) => request.type)).toEqual([
      'broadcast',
      'broadcast',
      'read',
      'unknown',
    ])
    expect(run.exchanges('read', 'unknown')).toMatchObject([
      { node: 'n1', at: 400, reply: { messages: [42] } },
    ])
  })

  it.each([
    [{}, [100, 300]],
    [{ from: 'n2' }, [300]],
    [{ to: 'n2' }, [100]],
    [{ carrying: 42 }, [100]],
    [{ carrying: '42' }, []],
    [{ type: 'other' }, []],
    [{ droppedBy: 'loss' as const }, [300]],
  ])('filters its forwards by %j', (filter, times) => {
    expect(run.forwards(filter).map(({ event }) => event.at)).toEqual(times)
  })

  it('knows what triggered each change of state', () => {
    expect(run.events('learn').map((event) => run.triggerOf(event))).toMatchObject([
      { kind: 'client', from: 'c1', body: { message: 42 } },
      { kind: 'node', from: 'n1' },
      { kind: 'client', from: 'c1', body: { message: 43 } },
    ])
  })
})

describe('a rule', () => {
  const violation = fail({ reason: 'first', message: '', steps: [] })

  it('stops at its first violation, even after a skip', () => {
    function* rule() {
      yield skip('nothing happened')
      yield violation
      throw new Error('computed too much')
    }
    expect(applyRule(rule, run)).toBe(violation)
  })

  it('stays skipped if later parts hold', () => {
    expect(applyRule(() => [skip('nothing happened'), { kind: 'holds' }], run).kind).toBe('skipped')
  })

  it('holds if it yields nothing', () => {
    expect(applyRule(() => [false, undefined], run).kind).toBe('holds')
  })
})

describe('defineGrader', () => {
  const define = (options: CheckOptions) =>
    defineGrader({
      ...createTestGrader(),
      checks: [check('id', 'name', () => [], { judges: subjects.everyRun, ...options })],
    }).checks[0]?.scenarios

  it("resolves each check's scenarios", () => {
    expect([{}, { only: ['large'] }, { except: ['large'] }].map(define)).toEqual([
      ['small', 'large'],
      ['large'],
      ['small'],
    ])
  })

  it('rejects a misspelled scenario', () => {
    expect(() => define({ except: ['larg'] })).toThrow('larg')
  })
})
