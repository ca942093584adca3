import type { BroadcastCosts, BroadcastFigures } from '../../lib/demos/compare/own-broadcasts.ts'
import type { OwnComparison } from '../../lib/demos/compare/own-programs.ts'

export function createCosts(messagesPerValue: number, medianMs: number | null): BroadcastCosts {
  return { messagesPerValue, bytesPerValue: 32_200, medianMs }
}

export function createBroadcastRow(
  name: string,
  messagesPerValue: number,
  medianMs: number | null,
  delivered: Partial<BroadcastFigures['delivered']> = {},
  loss = createCosts(messagesPerValue, medianMs),
): OwnComparison['broadcasts'][number] {
  const [task = '', slug = ''] = name.split(' ')
  const everything = { faultFree: 1, loss: 1, crash: 1, restart: 1, partition: 1 }
  const result = { costs: { faultFree: createCosts(messagesPerValue, medianMs), loss }, idleMessages: 0 }
  return { task, slug, result: { ...result, delivered: { ...everything, ...delivered } } }
}

function createCrdtRow(task: string, bytesPerUpdate: number, kept: number, reAdded?: number) {
  const result = {
    messagesPerUpdate: 50,
    bytesPerUpdate,
    partition: { kept, agreeMs: 200 },
  }
  return { task, slug: 'crdt', result: { ...result, ...(reAdded !== undefined && { reAdded }) } }
}

export const ownComparison: OwnComparison = {
  seed: 1,
  broadcasts: [
    createBroadcastRow('1.1 gossip', 10, 1000),
    createBroadcastRow('1.2 tree', 100, 10, { crash: 0.999, partition: null }),
    createBroadcastRow('2.1 partition-simulation', 3, null, { faultFree: 0.8 }),
    { task: '2.3', slug: 'timer', result: null, problem: 'build-error' },
  ],
  crdts: [createCrdtRow('4.2', 5000, 10, 0), createCrdtRow('4.3', 9000, 5), createCrdtRow('4.4', 4000, 10)],
  escrow: [{ task: '5.4', slug: 'last-seat', result: { sold: 8, rejected: 12 } }],
}
