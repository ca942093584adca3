import { describe, expect, it } from 'vitest'
import { digestsMatchSets } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/4-anti-entropy/grader.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { isolateNode } from '../../../../lib/grading/scenarios/partitions.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { broadcast, request, simulateProgram } from '../../../support/run.ts'
import { detectMistakes } from '../../../support/task-grading.ts'
import { createSyncer, exactDigest } from './syncer.ts'

const sets: Value[][] = [[], [1, 2], [2, 1], ['1', '2'], ['1,2'], [12], [3, 4], [1, 2]]

/** Puts each set on its own isolated node and requests every node's digest. */
function runWithDigest(digest: (values: Value[]) => unknown): Run {
  const nodes = sets.map((_, index) => `n${index + 1}`)
  return simulateProgram(createSyncer({ digest }), {
    nodes,
    faults: nodes.map((node) => ({
      kind: 'partition' as const,
      name: node,
      from: 0,
      to: 1000,
      links: isolateNode(nodes, node),
    })),
    operations: sets.flatMap((values, index) => {
      const node = `n${index + 1}`
      const client = (offset: number) => `c${index * 10 + offset}`
      return [
        ...values.map((value, position) => broadcast(10 + position, node, value, client(position))),
        request(100, node, 'digest', client(9)),
      ]
    }),
    until: 500,
  })
}

const unsortedDigest = (values: Value[]) => JSON.stringify(values)
const joinDigest = (values: Value[]) => values.map(String).sort().join()
const countDigest = (values: Value[]) => values.length
const sumDigest = (values: Value[]) =>
  values.reduce((sum: number, value) => sum + (typeof value === 'number' ? value : value.length + 2), 0)
const constantDigest = () => 'x'
let calls = 0
const unstableDigest = () => calls++

describe('digestsMatchSets', () => {
  it('accepts digests that are equal exactly when the sets are', () => {
    expect(applyRule(digestsMatchSets, runWithDigest(exactDigest))).toEqual({ kind: 'holds' })
  })

  it.each<[string, (values: Value[]) => unknown, string, string]>([
    ['insertion order', unsortedDigest, 'unstable-digest', 'n3'],
    ['unquoted strings', joinDigest, 'digest-collision', 'n4'],
    ['the count', countDigest, 'digest-collision', 'n4'],
  ])('rejects a digest based on %s', (_, digest, reason, node) => {
    expect(applyRule(digestsMatchSets, runWithDigest(digest))).toMatchObject({
      reason,
      steps: [{ node: 'n2' }, { node }],
    })
  })
})

describe('digest mistake detection', () => {
  it.each<[string, (values: Value[]) => unknown, string[]]>([
    ['a correct digest', exactDigest, []],
    ['an unsorted digest', unsortedDigest, ['order-dependent-digest']],
    ['joined strings', joinDigest, ['ambiguous-digest-encoding']],
    ['a count', countDigest, ['count-as-digest']],
    ['a sum', sumDigest, []],
    ['a constant', constantDigest, []],
    ['a digest that changes on every call', unstableDigest, []],
  ])('classifies %s', (_, digest, slugs) => {
    expect(detectMistakes(grader, runWithDigest(digest))).toEqual(slugs)
  })
})
