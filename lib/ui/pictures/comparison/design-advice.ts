import { maxBy } from '../../../common/collections.ts'
import {
  formatBytes,
  formatDuration,
  formatFullList,
  formatList,
  formatMetric,
  formatPercent,
} from '../../../common/format.ts'
import {
  type BroadcastFault,
  type BroadcastFigures,
  broadcastFaults,
  broadcastLoad,
} from '../../../demos/compare/own-broadcasts.ts'
import { type CrdtFigures, crdtLoad, type EscrowFigures } from '../../../demos/compare/own-crdts.ts'
import type { OwnComparison, OwnProgramRow } from '../../../demos/compare/own-programs.ts'

/** "If you need X, use Y, and pay Z." Every figure and comparison in it comes from the learner's measurements. */
export type DesignAdvice = { need: string; use: string; pay: string }

type Measured<Figures> = Figures & { task: string; slug: string }
type Broadcast = Measured<BroadcastFigures> & { medianMs: number }

/** Results this close could swap places on another seed. */
const tieRatio = 1.1

function listMeasured<Figures>(rows: OwnProgramRow<Figures>[]): Measured<Figures>[] {
  return rows.flatMap(({ task, slug, result }) => (result === null ? [] : [{ task, slug, ...result }]))
}

const getMessages = ({ messagesPerValue }: Broadcast) => messagesPerValue
const getLatency = ({ medianMs }: Broadcast) => medianMs
const getProduct = (program: Broadcast) => getMessages(program) * getLatency(program)

/** Considers only programs that deliver every value without faults. Needs with the same answer share a row. */
export function adviseOnBroadcasts({ broadcasts }: OwnComparison): DesignAdvice[] {
  const complete = listMeasured(broadcasts).filter(
    (program): program is Broadcast => program.delivered.faultFree === 1 && program.medianMs !== null,
  )
  const tolerant = complete.filter(({ delivered }) =>
    broadcastFaults.every((fault) => delivered[fault] === 1),
  )
  const despiteFaults = listChoices(tolerant)
  const withoutFaults = listChoices(complete).filter(
    ({ program, isBalanced }) => !isBalanced && !despiteFaults.some((choice) => choice.program === program),
  )
  const noneTolerant = {
    need: 'to survive faults',
    use: 'none of these',
    pay: 'Each program missed values or stopped under some fault.',
  }
  return [
    ...withoutFaults.map((choice) => describeChoice(choice, 'and nothing fails')),
    ...despiteFaults.map((choice) => describeChoice(choice, 'despite faults')),
    ...(tolerant.length === 0 && complete.length > 0 ? [noneTolerant] : []),
  ]
}

type Choice = { need: string; program: Broadcast; ties: Broadcast[]; isBalanced?: boolean }

function listChoices(candidates: Broadcast[]): Choice[] {
  const cheapest = pickBest(candidates, getMessages, getLatency)
  const fastest = pickBest(candidates, getLatency, getMessages)
  const balanced = pickBest(candidates, getProduct, getMessages)
  if (!cheapest || !fastest || !balanced) return []
  const choose = (need: string, program: Broadcast, ...costs: (typeof getMessages)[]): Choice => ({
    need,
    program,
    ties: candidates.filter(
      (other) => other !== program && costs.every((cost) => cost(other) <= tieRatio * cost(program)),
    ),
  })
  if (candidates.length === 1) return [choose('every value delivered', cheapest)]
  if (cheapest === fastest) return [choose('few messages and low latency', cheapest, getMessages, getLatency)]
  const hasCompromise = balanced !== cheapest && balanced !== fastest
  return [
    choose('few messages', cheapest, getMessages),
    choose('low latency', fastest, getLatency),
    ...(hasCompromise ? [{ ...choose('a balance of the two', balanced, getProduct), isBalanced: true }] : []),
  ]
}

function describeChoice({ need, program, ties }: Choice, condition: string): DesignAdvice {
  const alternatives =
    ties.length === 0
      ? ''
      : ` (close: ${formatList(
          ties.map(({ task }) => task),
          3,
        )})`
  return {
    need: `${need}, ${condition}`,
    use: `${program.task} ${program.slug.replaceAll('-', ' ')}${alternatives}`,
    pay: describeBroadcastPrice(program),
  }
}

/** Among the programs that are nearly best on `getCost`, the best on `getOtherCost`. */
function pickBest(
  programs: Broadcast[],
  getCost: (program: Broadcast) => number,
  getOtherCost: typeof getCost,
) {
  const lowest = Math.min(...programs.map(getCost))
  return maxBy(
    programs.filter((program) => getCost(program) <= tieRatio * lowest),
    (program) => -getOtherCost(program),
  )
}

const faultNames: Record<BroadcastFault, string> = {
  loss: `${formatPercent(broadcastLoad.loss)} loss`,
  crash: 'a crash',
  restart: 'a restart',
  partition: 'a partition',
}

function describeBroadcastPrice({ messagesPerValue, medianMs, idleMessages, delivered }: Broadcast): string {
  const listFaults = (matches: (fraction: number | null) => boolean) =>
    formatFullList(
      broadcastFaults.filter((fault) => matches(delivered[fault])).map((fault) => faultNames[fault]),
    )
  const lossy = listFaults((fraction) => fraction !== null && fraction < 1)
  const stopped = listFaults((fraction) => fraction === null)
  return [
    `${formatMetric(messagesPerValue)} messages and ${formatDuration(Math.round(medianMs))} per value.`,
    idleMessages > 0 && `Idle: ${formatMetric(idleMessages)} messages/s per node.`,
    lossy && `It missed values with ${lossy}.`,
    stopped && `It didn't finish the run with ${stopped}.`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** What each task's checks require of its CRDT. */
export const crdtDesigns: Record<string, { name: string; need: string }> = {
  '4.1': { name: 'G-Set', need: 'a set that only grows' },
  '4.2': { name: '2P-Set', need: 'to remove elements for good' },
  '5.3': { name: 'OR-Set', need: 'to remove elements and add them again' },
  '4.3': { name: 'LWW store', need: 'one value per key' },
  '4.5': { name: 'LWW with metrics', need: 'one value per key, and to monitor its cost' },
  '4.4': { name: 'version vectors', need: 'to keep concurrent writes to a key' },
  '5.5': { name: 'PN-Counter', need: 'a total that goes up and down' },
  '5.4': { name: 'escrow', need: 'a total that never exceeds a limit' },
}

/** The simpler design that each one replaces. */
const baselines: Record<string, string> = { '4.2': '4.1', '5.3': '4.2', '4.4': '4.3' }

export function adviseOnCrdts({ crdts, escrow }: OwnComparison): DesignAdvice[] {
  const measured = listMeasured(crdts)
  const prices = new Map([
    ...measured.map((crdt) => [crdt.task, describeCrdtPrice(crdt, measured)] as const),
    ...listMeasured(escrow).map((figures) => [figures.task, describeEscrowPrice(figures)] as const),
  ])
  return Object.entries(crdtDesigns).flatMap(([task, { name, need }]) => {
    const pay = prices.get(task)
    return pay === undefined ? [] : [{ need, use: `${task} ${name}`, pay }]
  })
}

function describeCrdtPrice(
  { task, bytesPerUpdate, partition, reAdded }: Measured<CrdtFigures>,
  all: Measured<CrdtFigures>[],
): string {
  const { updates, reAdds } = crdtLoad
  const baseline = all.find((other) => other.task === baselines[task])
  const against = baseline ? ` (your ${baseline.task}: ${formatBytes(baseline.bytesPerUpdate)})` : ''
  const lost = partition === null ? 0 : updates - partition.kept
  return [
    `${formatBytes(bytesPerUpdate)} per update${against}.`,
    partition === null && "It didn't finish the run with a partition.",
    partition?.agreeMs === null && 'Its replicas disagreed after a partition.',
    lost > 0 && `It lost ${formatMetric(lost)} of ${updates} concurrent updates.`,
    lost < 0 && `It counted ${updates} concurrent updates as ${formatMetric(updates - lost)}.`,
    task === '4.4' && lost === 0 && 'Clients must merge the siblings.',
    typeof reAdded === 'number' && reAdded < reAdds && `It ignored ${reAdds - reAdded} of ${reAdds} re-adds.`,
  ]
    .filter(Boolean)
    .join(' ')
}

function describeEscrowPrice({ sold, rejected }: EscrowFigures): string {
  const { seats } = crdtLoad
  return `In a partition, it rejected ${rejected} of ${seats} buyers with ${seats - sold} seats unsold.`
}
