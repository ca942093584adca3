import { describe, expect, it } from 'vitest'
import { reportsAgree } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks/cost-reports.ts'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import { detectDivisionByZero } from '../../../../lib/grading/checks/mistakes/division-by-zero.ts'
import leavesOutSummaries from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/mistakes/leaves-out-a-kind.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  buildStorePlan,
  createKvStore,
  type KvStoreOverrides,
  type KvStoreStats,
  reportRequest,
  reportType,
  storeRequests,
  write,
} from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, createEvidenceFinder } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)

const nodes = ['n1', 'n2', 'n3']
const operations = [
  ...nodes.map((node) => reportRequest(10, node)),
  write(100, 'n1', 'x', 1001),
  reportRequest(105, 'n1'),
  write(200, 'n1', 'x', 1002),
  write(300, 'n2', 'y', 1003),
  ...nodes.map((node) => reportRequest(1010, node)),
]
const ran = (habits: KvStoreOverrides) =>
  simulateProgram(
    createKvStore({ resendAfterMs: 400, acksGossip: true, ...habits }),
    buildStorePlan(operations),
  )
const judged = (habits: KvStoreOverrides) => reportsAgree(ran(habits), reportType, storeRequests)
const says = (of: (stats: KvStoreStats) => object): KvStoreOverrides => ({ overrideReport: of })

describe('reports of cost', () => {
  it('agree with the trace: retries count, answers do not', () => {
    expect(judged({})).toEqual({ kind: 'holds' })
  })

  it('leave out what a node sends to itself', () => {
    expect(judged({ sendsToSelf: true })).toEqual({ kind: 'holds' })
  })

  it('may round the ratio to 1 %', () => {
    const rounding = says(({ writes, sent }) => ({ msgs_per_write: writes && (sent / writes) * 1.009 }))
    expect(judged(rounding)).toEqual({ kind: 'holds' })
    expect(
      judged(says(({ writes, sent }) => ({ msgs_per_write: writes && (sent / writes) * 1.02 }))).kind,
    ).toBe('fails')
  })

  it.each<[string, object, string]>([
    [
      'total_writes',
      { total_writes: 7 },
      'the trace has 0 writes that clients brought to it; its total_writes was 7.',
    ],
    [
      'total_gossip_msgs',
      { total_gossip_msgs: 3 },
      '0 messages that it sent to other nodes, answers left out;',
    ],
    ['keys_stored', { keys_stored: 1 }, 'the trace has 0 keys that it holds; its keys_stored was 1.'],
    [
      'msgs_per_write',
      { msgs_per_write: 1 },
      'no writes, and so 0 messages for each; its msgs_per_write was 1.',
    ],
    ['a text', { total_writes: '0' }, 'its total_writes was "0".'],
  ])('fail with another %s', (_, fields, message) => {
    expect(expectFailure(judged(says(() => fields))).message).toContain(message)
  })
})

describe('what was counted instead', () => {
  const cases: [string, KvStoreOverrides, string][] = [
    [
      'counts-answers-as-gossip',
      says(({ sent, replies }) => ({ total_gossip_msgs: sent + replies })),
      'By 1.01 s n3 had sent other nodes 6 messages, of which 6 were answers (they had an in_reply_to). Its total_gossip_msgs was 6: the answers count as well; so it was in every report.',
    ],
    [
      'misses-retries',
      says(({ firstSends }) => ({ total_gossip_msgs: firstSends })),
      'By 1.01 s n1 had sent other nodes 8 messages, answers left out. Of these 4 repeated an earlier one, with the same content to the same node. Its total_gossip_msgs was 4: that is without the repeats; so it was in every report.',
    ],
    [
      'counts-rounds',
      says(({ rounds }) => ({ total_gossip_msgs: rounds })),
      'By 1.01 s n1 had sent other nodes 8 messages, answers left out, at 4 moments: often several at once. Its total_gossip_msgs was 4; so it was in every report.',
    ],
    [
      'counts-received',
      says(({ received }) => ({ total_gossip_msgs: received })),
      'what it received counts instead; so it was in every report.',
    ],
    [
      'own-keys-only',
      says(({ writes }) => ({ keys_stored: Math.min(1, writes) })),
      'At 1.01 s n3 held 2 keys; clients had written 0 of them at n3 itself, the others came',
    ],
    [
      'counts-gossiped-writes',
      says(({ writes, lags }) => ({ total_writes: writes + lags.length })),
      'From 10 ms to 1.01 s no client wrote at n3, and 3 writes of other nodes’ clients came to be held there. Its total_writes went from 0 to 3.',
    ],
    [
      'constant-report',
      says(() => ({ total_gossip_msgs: 24 })),
      'In all 7 reports of this run, at every node and time, total_gossip_msgs was 24. At 1.01 s, at n3, the trace has 0.',
    ],
  ]

  it.each(cases)('is told: %s', (slug, habits, sentence) => {
    expect(judged(habits).kind).toBe('fails')
    expect(evidence(slug, ran(habits))).toContain(sentence)
  })

  it.each(cases)('is not claimed of others: %s', (slug) => {
    expect(evidence(slug, ran({}))).toBeUndefined()
    for (const [other, habits] of cases) {
      // Where every request is answered, as many answers leave as requests come.
      if (other === slug || (slug === 'counts-received' && other === 'counts-answers-as-gossip')) continue
      expect([other, evidence(slug, ran(habits))]).toEqual([other, undefined])
    }
  })

  it('is not claimed to be constant where all was asked at once', () => {
    const early = operations.filter(({ at }) => at < 500)
    const habits = says(() => ({ total_gossip_msgs: 24 }))
    const soon = simulateProgram(
      createKvStore(habits),
      buildStorePlan([...early, reportRequest(305, 'n1'), reportRequest(305, 'n2')]),
    )
    expect(evidence('constant-report', soon)).toBeUndefined()
  })

  it('is no number where the ratio is one of nothing', () => {
    const ratio = { report: reportType, ratio: 'msgs_per_write', by: storeRequests.write }
    const divider = says(({ writes, sent }) => ({ msgs_per_write: sent / writes }))
    expect(detectDivisionByZero(ran(divider), ratio)).toContain(
      'before any client had sent it a "bench_write". It could not answer',
    )
    expect(detectDivisionByZero(ran(says(() => ({ msgs_per_write: '0.00' }))), ratio)).toBeUndefined()
  })

  it('is one kind of message where a constant would not do, and no constant where it would', () => {
    const evidenceIn = (name: string) => {
      const ran = simulateProgram(leavesOutSummaries, buildScenarioPlan(grader, name))
      return ['leaves-out-a-kind', 'constant-report'].map((slug) => evidence(slug, ran))
    }
    expect(evidenceIn('replicas-5')).toEqual([undefined, undefined])
    expect(evidenceIn('replicas-5-loss')).toEqual([
      expect.stringContaining('were a "summary" each'),
      undefined,
    ])
  })
})
