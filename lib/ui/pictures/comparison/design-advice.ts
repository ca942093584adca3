import {
  formatBytes,
  formatDuration,
  formatDurationRange,
  formatFullList,
  formatMetric,
  formatPercent,
} from '../../../common/format.ts'
import { broadcastLoad } from '../../../demos/compare/own-broadcasts.ts'
import { crdtLoad } from '../../../demos/compare/own-crdts.ts'
import type { OwnComparison } from '../../../demos/compare/own-programs.ts'
import {
  type BroadcastRecommendation,
  type CrdtRecommendation,
  listFaultTolerantTasks,
  listMeasured,
  recommendBroadcasts,
  recommendCrdts,
  tieRatio,
} from '../../../demos/compare/recommendations.ts'

/** "If you need X, use Y." `measured` comes only from runs under the conditions that the advice names. */
export type DesignAdvice = { need: string; use: string; measured: string }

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
      measured:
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
    measured: `${formatDuration(Math.round(costs.medianMs))}${range} and ${formatMetric(costs.messagesPerValue)} messages per value.`,
  }
}

export const crdtDesigns: Record<string, { name: string; need: string }> = {
  '4.1': { name: 'G-Set', need: 'a set that only grows' },
  '4.2': { name: '2P-Set', need: 'to remove elements for good' },
  '5.3': { name: 'OR-Set', need: 'to remove elements and add them again' },
  '4.3': { name: 'LWW store', need: 'one value per key' },
  '4.5': { name: 'LWW with metrics', need: 'one value per key, and to monitor its cost' },
  '4.4': { name: 'version vectors', need: 'to keep concurrent writes to a key' },
  '5.5': { name: 'PN-Counter', need: 'a total that any node can add to' },
  '5.4': { name: 'escrow', need: 'a total with a limit' },
}

export function adviseOnCrdts(comparison: OwnComparison): DesignAdvice[] {
  const recommendations = recommendCrdts(comparison)
  return Object.entries(crdtDesigns).flatMap(([task, { name, need }]) => {
    const recommendation = recommendations.find((other) => other.task === task)
    return recommendation ? { need, use: `${task} ${name}`, measured: describeCrdt(recommendation) } : []
  })
}

function describeCrdt(figures: CrdtRecommendation): string {
  const { updates, reAdds, seats } = crdtLoad
  switch (figures.workload) {
    case 'conflicts':
      return `${formatBytes(figures.bytesPerUpdate)} per update. It kept ${formatMetric(figures.kept)} of ${updates} updates.`
    case 're-adds':
      return `Without the partition, it kept ${figures.reAdded} of ${reAdds} adds after a remove.`
    case 'buyers':
      return `The smaller side rejected ${figures.rejected} of ${seats} buyers, with ${seats - figures.sold} seats unsold.`
  }
}
