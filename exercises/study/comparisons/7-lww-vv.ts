import {
  buildLostWritePlan,
  type Comparison,
  type ComparisonMetric,
  type ComparisonTrial,
  countFinalValues,
  countLostWrites,
  type LostWriteParams,
  messageSizeMetric,
} from '#demos'
import type { ConflictMode } from '#stores'

const program = 'solutions/4-epidemic-crdts/4-lww-data-loss/solution.ts'
const replicas = 3
const writes = 4
const modes: { [contender: string]: ConflictMode } = { 'last writer wins': 'lww', 'version vectors': 'vv' }

const metrics: ComparisonMetric[] = [
  {
    id: 'writesLost',
    heading: 'writes lost',
    legend: 'Writes lost: acknowledged, then discarded although no later writer had read them.',
    unit: 'count',
    winnerLabel: 'fewest writes lost',
    measure: (run) => countLostWrites(run).lost,
  },
  {
    id: 'valuesToSettle',
    heading: 'values at the end',
    legend: 'Values at the end: more than one means siblings, which a client must merge.',
    unit: 'count',
    measure: countFinalValues,
  },
  messageSizeMetric(0),
]

function createTrial(name: string, title: string, params: LostWriteParams): ComparisonTrial {
  return {
    name,
    title,
    metrics,
    plan: (seed, contender) =>
      buildLostWritePlan(params, replicas, writes, seed, modes[contender.name] ?? 'vv'),
  }
}

const comparison: Comparison = {
  slug: 'lww-vv',
  title: 'Last writer wins, version vectors',
  question: `What happens to concurrent writes to one key? Each client reads and writes ${writes} times in two seconds. The ${replicas} replicas gossip continuously, with no partitions or message loss.`,
  contenders: [
    { name: 'last writer wins', program, description: 'keeps only the write with the latest timestamp' },
    { name: 'version vectors', program, description: 'keeps concurrent writes as siblings' },
  ],
  trials: [
    createTrial('two', `Two clients make ${2 * writes} writes, and clocks agree.`, { clients: 2, skewMs: 0 }),
    createTrial('eight', `Eight clients make ${8 * writes} writes, and clocks agree.`, {
      clients: 8,
      skewMs: 0,
    }),
    createTrial('skewed', `Eight clients make ${8 * writes} writes, and clocks are up to 1 s apart.`, {
      clients: 8,
      skewMs: 1000,
    }),
  ],
}

export default comparison
