import { describe, expect, it } from 'vitest'
import { workload } from '../../../../exercises/4-epidemic-crdts/1-gset/bounds.ts'
import grader from '../../../../exercises/4-epidemic-crdts/1-gset/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { checkAckedWritesVisible } from '../../../../lib/grading/checks/values/acked-writes.ts'
import { checkNewCount, findMerges } from '../../../../lib/grading/checks/values/merges.ts'
import { checkNoLostValues, checkNoPhantoms } from '../../../../lib/grading/checks/values/set-workload.ts'
import { elementsObserver as observe } from '../../../../lib/grading/scenarios/replicas.ts'
import type { Body, Value } from '../../../../lib/simulator/protocol/message.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import { simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes } from '../../../support/task-grading.ts'
import { createGSet, type SetOptions, union } from './g-set.ts'

const evidence = createEvidenceFinder(grader)

const request = (at: number, body: Body): PlannedOperation => ({ at, client: `c${at}`, node: 'n1', body })
const add = (at: number, element: Value) => request(at, { type: 'add', element })
const merge = (at: number, ...elements: Value[]) => request(at, { type: 'merge', elements })

const defaultOperations = [add(10, 'x'), merge(20, 'x', 'y'), merge(30, 'z', 'z'), merge(40, 0, '')]

function simulate(options: SetOptions = {}, operations = defaultOperations): Run {
  return simulateProgram(createGSet(options), { operations, contract: {}, observe, until: 2000 })
}

describe('merges', () => {
  it('are recorded with the state before and after, and the number of new elements', () => {
    const merges = findMerges(simulate(), workload)
    expect(merges.map(({ newCount, reportedNewCount }) => [newCount, reportedNewCount])).toEqual([
      [1, 1],
      [1, 1],
      [2, 2],
    ])
    expect([...(merges[0]?.keysBefore ?? []), ...(merges[0]?.keysAfter ?? [])]).toEqual(['"x"', '"x"', '"y"'])
  })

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
      actual: { nodes: ['n2'] },
    })
    expect(checkNoLostValues(simulate({ gossips: (stored) => stored }), workload)).toEqual({ kind: 'holds' })
  })

  it('must be visible once acknowledged', () => {
    const run = simulate({ merges: (local) => local })
    expect(checkAckedWritesVisible(run, workload)).toMatchObject({
      reason: 'acked-write-not-visible',
      at: 20,
      value: 'y',
      actual: ['x'],
    })
  })
})

describe('new_count', () => {
  it('passes when it counts the new elements', () => {
    expect(checkNewCount(simulate(), workload)).toEqual({ kind: 'holds' })
    expect(evidence('new-count-off', simulate())).toBeUndefined()
  })

  it.each<[string, Required<SetOptions>['counts']]>([
    ['the array length', (_, remote) => remote.length],
    ['the number of distinct elements', (_, remote) => new Set(remote).size],
    ['the set size', (_before, _remote, after) => after.length],
    ['always zero', () => 0],
    ['inflated by duplicates', (before, remote) => remote.filter((value) => !before.includes(value)).length],
  ])('fails with a diagnosis when it is %s', (_, counts) => {
    // The diagnosis needs two wrong replies, so add a second merge with a duplicate.
    const run = simulate({ counts }, [...defaultOperations, merge(50, 'u', 'u', 'x')])
    expect(checkNewCount(run, workload).kind).toBe('fails')
    expect(evidence('new-count-off', run)).toBeDefined()
  })

  it('fails with the expected and actual counts', () => {
    expect(checkNewCount(simulate({ counts: () => 7 }), workload)).toMatchObject({
      reason: 'wrong-new-count',
      at: 20,
      expected: 1,
      actual: 7,
    })
  })

  it('gets no diagnosis when it matches no known pattern', () => {
    let calls = 0
    expect(evidence('new-count-off', simulate({ counts: () => 7 + calls++ }))).toBeUndefined()
  })
})

describe('mistake detection', () => {
  const diagnose = (options: SetOptions, operations?: PlannedOperation[]) => {
    // Most of these programs don't gossip, which is irrelevant here.
    return detectMistakes(grader, simulate(options, operations)).filter((slug) => slug !== 'never-gossips')
  }

  it.each<[string, SetOptions, string[]]>([
    ['a correct union', {}, []],
    ['a correct union with gossip', { gossips: (stored) => stored }, []],
    ['a list', { merges: (local, remote) => [...local, ...remote] }, ['list-not-set', 'new-count-off']],
    ['a replacement', { merges: (_, remote) => [...new Set(remote)] }, ['replaces-on-merge']],
    [
      'a truthiness filter',
      { merges: (local, remote) => union(local, remote.filter(Boolean)) },
      ['loses-falsy-elements'],
    ],
    ['gossip that omits merged elements', { gossips: (_, added) => added }, ['merge-not-gossiped']],
    ['a merge that does nothing', { merges: (local) => local }, []],
  ])('classifies %s', (_, options, slugs) => {
    expect(diagnose(options)).toEqual(slugs)
  })

  it('detects an intersection only if the sets overlap', () => {
    const intersection = (local: Value[], remote: Value[]) => local.filter((value) => remote.includes(value))
    const overlapping = [add(10, 'x'), add(20, 'y'), merge(30, 'y', 'z')]
    expect(diagnose({ merges: intersection }, overlapping)).toEqual(['intersection'])
    expect(diagnose({ merges: intersection }, defaultOperations.slice(0, 1))).toEqual([])
  })
})
