import { describe, expect, it } from 'vitest'
import { workload } from '../../../../exercises/4-epidemic-crdts/1-gset/grader/checks.ts'
import grader from '../../../../exercises/4-epidemic-crdts/1-gset/grader/grader.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { checkAckedWritesVisible } from '../../../../lib/rules/checks/values/acked-writes.ts'
import { checkNoLostValues, checkNoPhantoms } from '../../../../lib/rules/checks/values/set-workload.ts'
import { elementsObserver as observe } from '../../../../lib/rules/scenarios/replicas.ts'
import type { Body, Value } from '../../../../lib/simulator/protocol/message.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import { simulateProgram } from '../../../support/run.ts'
import { detectMistakes } from '../../../support/task-grading.ts'
import { createGSet, type SetOptions } from './g-set.ts'

const request = (at: number, body: Body): PlannedOperation => ({ at, client: `c${at}`, node: 'n1', body })
const add = (at: number, element: Value) => request(at, { type: 'add', element })
const merge = (at: number, ...elements: Value[]) => request(at, { type: 'merge', elements })

const defaultOperations = [add(10, 'x'), merge(20, 'x', 'y'), merge(30, 'z', 'z')]

function simulate(options: SetOptions = {}, operations = defaultOperations): Run {
  return simulateProgram(createGSet(options), { operations, contract: {}, observe, until: 2000 })
}

describe('merges', () => {
  it('count as writes', () => {
    const run = simulate()
    const { merge: _, ...withoutMerges } = workload
    expect(checkNoPhantoms(run, workload)).toEqual({ kind: 'holds' })
    expect(checkNoPhantoms(run, withoutMerges)).toMatchObject({ reason: 'phantom-value', value: 'y' })
    expect(checkAckedWritesVisible(run, workload)).toEqual({ kind: 'holds' })
  })

  it('must reach every node', () => {
    const gossiped = simulate({ gossips: (_, added) => added })
    expect(checkNoLostValues(gossiped, workload)).toMatchObject({
      reason: 'value-missing',
      nodes: ['n2'],
    })
    expect(checkNoLostValues(simulate({ gossips: (stored) => stored }), workload)).toEqual({ kind: 'holds' })
  })

  it('must be visible once acknowledged', () => {
    const run = simulate({ merges: (local) => local })
    expect(checkAckedWritesVisible(run, workload)).toMatchObject({
      reason: 'acked-write-not-visible',
      at: 20,
      value: 'y',
      steps: [{}, {}, { text: 'n1 had ["x"].' }],
    })
  })
})

describe('mistake detection', () => {
  const diagnose = (options: SetOptions, operations?: PlannedOperation[]) => {
    // Most of these programs don't gossip, which is irrelevant here.
    return detectMistakes(grader, simulate(options, operations)).filter((slug) => slug !== 'never-forwards')
  }

  it.each<[string, SetOptions, string[]]>([
    ['a correct union', {}, []],
    ['a correct union with gossip', { gossips: (stored) => stored }, []],
    ['a replacement', { merges: (_, remote) => [...new Set(remote)] }, ['merge-overwrites-set']],
    ['gossip that omits merged elements', { gossips: (_, added) => added }, ['merge-not-gossiped']],
    ['a merge that does nothing', { merges: (local) => local }, []],
  ])('classifies %s', (_, options, slugs) => {
    expect(diagnose(options)).toEqual(slugs)
  })

  it("doesn't mistake an intersection for an overwrite", () => {
    const intersection = (local: Value[], remote: Value[]) => local.filter((value) => remote.includes(value))
    expect(diagnose({ merges: intersection }, [add(10, 'x'), add(20, 'y'), merge(30, 'y', 'z')])).toEqual([])
  })
})
