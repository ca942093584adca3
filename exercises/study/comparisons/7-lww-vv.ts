import {
  buildLostWritePlan,
  type Comparison,
  type ComparisonMetric,
  type ComparisonTrial,
  countFinalCarts,
  type LostWriteParams,
  lossWorkload,
  messageSizeMetric,
  tallyItems,
} from '#demos'
import type { ConflictMode } from '#stores'

const program = 'solutions/4-epidemic-crdts/4-lww-data-loss/variants/stars.ts'
const { replicas, writesPerClient: writes } = lossWorkload
const modes: { [contender: string]: ConflictMode } = { 'last writer wins': 'lww', 'version vectors': 'vv' }

const metrics: ComparisonMetric[] = [
  {
    id: 'writesLost',
    heading: 'items lost',
    legend: 'Items lost: acknowledged, but missing from the final cart.',
    unit: 'count',
    measure: (run) => tallyItems(run).lost.length,
  },
  {
    id: 'valuesToSettle',
    heading: 'carts at the end',
    legend: 'Carts at the end: more than one means siblings, which a client must merge.',
    unit: 'count',
    measure: countFinalCarts,
  },
  messageSizeMetric(lossWorkload.writesTo + 500),
]

function createTrial(
  name: string,
  title: string,
  params: LostWriteParams,
  explanation: string,
): ComparisonTrial {
  return {
    name,
    title,
    explanation,
    metrics,
    plan: (seed, contender) => buildLostWritePlan(params, seed, modes[contender.name] ?? 'vv'),
  }
}

const comparison: Comparison = {
  slug: 'lww-vv',
  title: 'Last writer wins, version vectors',
  question:
    'What happens to concurrent writes to one key? ' +
    `Each client reads a shopping cart, adds an item and writes it back, ${writes} times in two seconds. ` +
    `The ${replicas} replicas gossip every 200 ms, with no partitions or message loss.`,
  contenders: [
    {
      name: 'last writer wins',
      program,
      description: 'keeps only the write with the latest timestamp',
      chooseWhen: 'a write replaces the whole value, and losing a concurrent one is acceptable',
      price: 'it silently loses acknowledged writes',
    },
    {
      name: 'version vectors',
      program,
      description: 'keeps concurrent writes as siblings',
      chooseWhen: 'a write builds on what its client read, as with a cart',
      price: 'clients must merge siblings, and a vector grows with its writers',
    },
  ],
  trials: [
    createTrial(
      'two',
      `Two clients add ${2 * writes} items, and clocks agree.`,
      { clients: 2, skewMs: 0 },
      'If two clients read the same cart and both write it back, last writer wins keeps one cart, ' +
        "and loses the other's new item. " +
        'Version vectors show that neither write saw the other, so both stay until a client merges them.',
    ),
    createTrial(
      'eight',
      `Eight clients add ${8 * writes} items, and clocks agree.`,
      {
        clients: 8,
        skewMs: 0,
      },
      'A replica stays stale until the next round of gossip, so with more clients, more writes build on an old cart. ' +
        'Messages grow mostly with the carts. Both modes of our program send vectors.',
    ),
    createTrial(
      'skewed',
      `Eight clients add ${8 * writes} items, and clocks are up to 1 s apart.`,
      {
        clients: 8,
        skewMs: 1000,
      },
      'Skew changes the losses little, because our program stamps a write later than the one that it replaces, as in 4.3. ' +
        'Plain wall clocks would lose more. ' +
        "Version vectors don't use clocks.",
    ),
  ],
}

export default comparison
