import { describe, expect, it } from 'vitest'
import { digestIsACount } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks/digest-of-size.ts'
import { digestsTellSets } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks/digests.ts'
import { ambiguousDigestEncoding } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/ambiguous-digest-encoding.ts'
import { orderDependentDigest } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/order-dependent-digest.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { isolateNode } from '../../../../lib/grading/scenarios/partitions.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { expectFailure } from '../../../support/finding.ts'
import { broadcast, request, simulateProgram } from '../../../support/run.ts'
import { exactDigest, syncer } from './syncer.ts'

const sets: Value[][] = [[], [1, 2], [2, 1], ['1', '2'], ['1,2'], [12], [3, 4], [1, 2]]

/** Each set on a node of its own, and every node asked for its digest. */
function digested(digest: (values: Value[]) => unknown): Run {
  const nodes = sets.map((_, index) => `n${index + 1}`)
  return simulateProgram(syncer({ digest }), {
    nodes,
    faults: nodes.map((node) => ({
      ...{ kind: 'partition' as const, name: node, from: 0, to: 1000 },
      links: isolateNode(nodes, node),
    })),
    operations: sets.flatMap((values, index) => {
      const node = `n${index + 1}`
      const client = (part: number) => `c${index * 10 + part}`
      return [
        ...values.map((value, place) => broadcast(10 + place, node, value, client(place))),
        request(100, node, 'digest', client(9)),
      ]
    }),
    until: 500,
  })
}

const inOrder = (values: Value[]) => JSON.stringify(values)
const joined = (values: Value[]) => values.map(String).sort().join()
const counted = (values: Value[]) => values.length
const summed = (values: Value[]) =>
  values.reduce((sum: number, value) => sum + (typeof value === 'number' ? value : value.length + 2), 0)
const always = () => 'x'
let asked = 0
const everyTime = () => asked++

describe('digests', () => {
  it('that tell all sets apart, and no equal ones, hold', () => {
    expect(digestsTellSets(digested(exactDigest))).toEqual({ kind: 'holds' })
  })

  it.each<[string, (values: Value[]) => unknown, string]>([
    [
      'by order',
      inOrder,
      'n2 and n3 both held [1,2], which came to n3 as [2,1]. Equal sets should have equal digests; the answers were "[1,2]" and "[2,1]".',
    ],
    [
      'by plain text',
      joined,
      'n2 held [1,2] and n4 ["1","2"]. Different sets should have different digests; both answered "1,2".',
    ],
    [
      'by count',
      counted,
      'n2 held [1,2] and n4 ["1","2"]. Different sets should have different digests; both answered 2.',
    ],
  ])('%s do not', (_, digest, message) => {
    expect(expectFailure(digestsTellSets(digested(digest))).message).toBe(message)
  })

  it('come with the number of values', () => {
    const ran = simulateProgram(
      (node) => {
        syncer()(node)
        node.on('digest', () => ({ type: 'digest_ok', digest: '', count: 7 }))
      },
      { operations: [broadcast(10, 'n1', 1), request(20, 'n1', 'digest', 'c2')] },
    )
    expect(expectFailure(digestsTellSets(ran)).message).toBe(
      'At 20 ms n1 held [1], and was asked for its "digest". The count should be 1, and was 7.',
    )
  })
})

describe('the evidence', () => {
  const evidence: { [slug: string]: (ran: Run) => string | undefined } = {
    order: orderDependentDigest.evidence,
    encoding: ambiguousDigestEncoding.evidence,
    count: digestIsACount,
  }
  const proved = (digest: (values: Value[]) => unknown) => {
    const ran = digested(digest)
    return Object.keys(evidence).filter((slug) => evidence[slug]?.(ran) !== undefined)
  }

  it.each<[string, (values: Value[]) => unknown, string[]]>([
    ['nothing of exact digests', exactDigest, []],
    ['a dependence on order', inOrder, ['order']],
    ['texts that run together', joined, ['encoding']],
    ['a mere count', counted, ['count']],
    ['nothing of numbers and lengths that are added up', summed, []],
    ['nothing of a digest that is always the same', always, []],
    ['nothing of a digest that is another every time', everyTime, []],
  ])('proves %s', (_, digest, slugs) => {
    expect(proved(digest)).toEqual(slugs)
  })
})
