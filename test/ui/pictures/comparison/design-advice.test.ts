import { expect, it } from 'vitest'
import type { OwnComparison } from '../../../../lib/demos/compare/own-programs.ts'
import { adviseOnBroadcasts, adviseOnCrdts } from '../../../../lib/ui/pictures/comparison/design-advice.ts'
import { createBroadcastRow, createCosts, createCrdtRow, ownComparison } from '../../own-comparison.ts'

const advise = (...broadcasts: OwnComparison['broadcasts']) =>
  adviseOnBroadcasts({ ...ownComparison, broadcasts }).map((advice) => Object.values(advice).join(' | '))

it('names each condition beside the figures that were measured under it', () => {
  const loss = { ...createCosts(44, 1930), seedMediansMs: [1500, 2290, 2000] }
  expect(
    advise(createBroadcastRow('3.3 a', 37, 50, {}, loss), createBroadcastRow('3.1 b', 38, 52, { loss: 0.5 })),
  ).toEqual([
    'few messages and low latency, with no faults | 3.3 a (within 10%: 3.1) | 50 ms and 37 messages per value.',
    'every value delivered, with 20% loss | 3.3 a | 1.93 s (1.5 s to 2.29 s) and 44 messages per value.',
    'to survive loss, a crash, a restart or a partition | 3.3 | Every value arrived, with one fault at a time.',
  ])
})

it('admits that no program survives every fault', () => {
  expect(advise(createBroadcastRow('1.2 tree', 15, 60, { crash: 0.3 })).at(-1)).toContain('| none yet |')
})

it('describes each CRDT by the run that tests its need', () => {
  expect(adviseOnCrdts(ownComparison).map(({ measured }) => measured)).toEqual([
    'Without the partition, it kept 0 of 5 adds after a remove.',
    '9 kB per update. It kept 5 of 10 updates.',
    '4 kB per update. It kept 10 of 10 updates.',
    'The smaller side rejected 12 of 20 buyers, with 12 seats unsold.',
  ])
})

it("doesn't recommend a CRDT that failed its need in those runs", () => {
  const diverged = createCrdtRow('4.3', 9000, 5)
  const crdts = [
    createCrdtRow('4.2', 5000, 10, 1),
    createCrdtRow('5.3', 5000, 10, 4),
    createCrdtRow('4.4', 4000, 5),
    {
      ...diverged,
      result: { ...diverged.result, partition: { ...diverged.result.partition, agreeMs: null } },
    },
  ]
  expect(adviseOnCrdts({ ...ownComparison, crdts, escrow: [] })).toEqual([])
})
