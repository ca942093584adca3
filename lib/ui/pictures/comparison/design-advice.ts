import {
  formatBytes,
  formatDuration,
  formatDurationRange,
  formatFullList,
  formatMetric,
  formatPercent,
} from '../../../common/format.ts'
import { broadcastLoad } from '../../../demos/compare/own-broadcasts.ts'
import { type CrdtFigures, crdtLoad } from '../../../demos/compare/own-crdts.ts'
import type { OwnComparison } from '../../../demos/compare/own-programs.ts'
import {
  type BroadcastRecommendation,
  listFaultTolerantTasks,
  listMeasured,
  recommendBroadcasts,
  tieRatio,
} from '../../../demos/compare/recommendations.ts'

/** "If you need X, use Y." `evidence` comes only from runs under the conditions that the advice names. */
export type DesignAdvice = { need: string; use: string; evidence: string }

const conditionNames = { faultFree: 'no faults', loss: `${formatPercent(broadcastLoad.loss)} loss` }

const goalNames: Record<BroadcastRecommendation['goal'], string> = {
  messages: 'few messages',
  latency: 'low latency',
  product: 'the lowest product of messages and latency',
  both: 'few messages and low latency',
  delivery: 'every value delivered',
}

export function adviseOnBroadcasts(comparison: OwnComparison): DesignAdvice[] {
  if (listMeasured(comparison.broadcasts).length === 0) return []
  const tolerant = listFaultTolerantTasks(comparison)
  return [
    ...recommendBroadcasts(comparison).map(describeRecommendation),
    {
      need: 'to survive loss, a crash, a restart or a partition',
      use: tolerant.join(', ') || 'none yet',
      evidence:
        tolerant.length > 0
          ? 'Every value arrived, with one fault at a time.'
          : 'Each program missed values or stopped under some fault.',
    },
  ]
}

function describeRecommendation({ condition, goal, program, costs, ties }: BroadcastRecommendation) {
  const alternatives =
    ties.length === 0 ? '' : ` (within ${formatPercent(tieRatio - 1)}: ${formatFullList(ties)})`
  const range = new Set(costs.seedMediansMs).size > 1 ? ` (${formatDurationRange(costs.seedMediansMs)})` : ''
  return {
    need: `${goalNames[goal]}, with ${conditionNames[condition]}`,
    use: `${program.task} ${program.slug.replaceAll('-', ' ')}${alternatives}`,
    evidence: `${formatDuration(Math.round(costs.medianMs))}${range} and ${formatMetric(costs.messagesPerValue)} messages per value.`,
  }
}

/** `isMet` tests the need on the measurements, because a program may have changed since it passed. */
type CrdtDesign = { name: string; need: string; isMet?(figures: CrdtFigures): boolean }

const keepsUpdates = ({ partition }: CrdtFigures) => partition?.kept === crdtLoad.updates

export const crdtDesigns: Record<string, CrdtDesign> = {
  '4.1': { name: 'G-Set', need: 'a set that only grows', isMet: keepsUpdates },
  '4.2': { name: '2P-Set', need: 'to remove elements for good', isMet: ({ reAdded }) => reAdded === 0 },
  '5.3': {
    name: 'OR-Set',
    need: 'to remove elements and add them again',
    isMet: ({ reAdded }) => reAdded === crdtLoad.reAdds,
  },
  '4.3': { name: 'LWW store', need: 'one value per key' },
  '4.5': { name: 'LWW with metrics', need: 'one value per key, and to monitor its cost' },
  '4.4': { name: 'version vectors', need: 'to keep concurrent writes to a key', isMet: keepsUpdates },
  '5.5': { name: 'PN-Counter', need: 'a total that any node can add to', isMet: keepsUpdates },
  '5.4': { name: 'escrow', need: 'a total with a limit' },
}

/** Omits a CRDT whose replicas didn't agree after the partition, or that didn't meet its need. */
export function adviseOnCrdts({ crdts, escrow }: OwnComparison): DesignAdvice[] {
  const { updates, reAdds, seats } = crdtLoad
  const evidenceByTask = new Map<string, string>()
  for (const crdt of listMeasured(crdts)) {
    const { task, partition, reAdded } = crdt
    if (partition === null || partition.agreeMs === null || crdtDesigns[task]?.isMet?.(crdt) === false)
      continue
    evidenceByTask.set(
      task,
      reAdded === undefined
        ? `${formatBytes(partition.bytesPerUpdate)} per update. It kept ${formatMetric(partition.kept)} of ${updates} updates.`
        : `Without the partition, it kept ${reAdded} of ${reAdds} adds after a remove.`,
    )
  }
  for (const { task, sold, rejected } of listMeasured(escrow))
    if (sold <= seats)
      evidenceByTask.set(
        task,
        `It rejected ${rejected} of ${seats} buyers, with ${seats - sold} seats unsold.`,
      )
  return Object.entries(crdtDesigns).flatMap(([task, { name, need }]) => {
    const evidence = evidenceByTask.get(task)
    return evidence === undefined ? [] : [{ need, use: `${task} ${name}`, evidence }]
  })
}
