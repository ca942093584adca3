import { describe, expect, it } from 'vitest'
import {
  countPeerSelections,
  selectsPeersUniformly,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/checks.ts'
import { sum } from '../../../../lib/common/collections.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { type PeerSelector, runLoad, selectByRandomSort, selectFirst, selectRandom } from './forwarder.ts'

describe('selectsPeersUniformly', () => {
  const run = runLoad(selectRandom(2), 5, 80)

  it('accepts uniform sampling', () => {
    expect(applyRule(selectsPeersUniformly, run)).toEqual({ kind: 'holds' })
  })

  it('counts every forward, with matching expected totals', () => {
    const selections = countPeerSelections(run)
    expect(sum(selections.flatMap(({ counts }) => counts))).toBe(run.index.serverMessages.length)
    for (const { node, peers, counts, expected } of selections) {
      expect(peers).not.toContain(node)
      expect(sum(expected)).toBeCloseTo(sum(counts), 9)
    }
  })

  it('ignores waves where the node had no choice', () => {
    const [first] = countPeerSelections(runLoad(selectFirst(2), 3, 10))
    expect(first).toMatchObject({ counts: [0, 0], expected: [0, 0] })
  })

  it('ignores waves with too many targets', () => {
    const oversized: PeerSelector = (node, src, value) =>
      selectRandom(Number(value) % 3 === 0 ? 5 : 2)(node, src, value)
    expect(applyRule(selectsPeersUniformly, runLoad(oversized, 8, 300))).toEqual({ kind: 'holds' })
  })

  it('passes when the sample is too small', () => {
    expect(applyRule(selectsPeersUniformly, runLoad(selectFirst(2), 5, 8))).toEqual({ kind: 'holds' })
  })

  it('rejects always selecting the first peers', () => {
    expect(applyRule(selectsPeersUniformly, runLoad(selectFirst(2), 5, 80))).toMatchObject({
      reason: 'biased-peers',
      steps: [{ node: expect.any(String) }],
    })
  })

  it('rejects sorting with a random comparator', () => {
    expect(applyRule(selectsPeersUniformly, runLoad(selectByRandomSort, 8, 300)).kind).toBe('fails')
  })
})
