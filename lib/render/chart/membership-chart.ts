import type { ExplainedFailure } from '../../analysis/propagation/failure.ts'
import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import { buildLanes, type Lane } from '../../analysis/table/lanes.ts'
import { getMemberHistory } from '../../rules/checks/membership.ts'
import { getChartEnd, type RunChart } from './chart-model.ts'

/** Shown before the first change and after the last. */
const marginMs = 2000
/** A cell also changes when a deadline passes, which isn't an event. */
const clockSamples = 80

/** The table's cells for the member `subject`, over time. Undefined if no membership list was observed. */
export function createMembershipChart(
  network: NetworkView,
  subject: string,
  failure: ExplainedFailure | undefined,
): RunChart | undefined {
  const { health, end } = network.propagation
  const history = getMemberHistory(network, subject)
  if (history.length === 0) return undefined
  const changes = [...history.filter(({ at }) => at > 0), ...(health.get(subject) ?? [])].map(({ at }) => at)
  const times = changes.length === 0 ? [0, end] : [...changes, ...(failure ? [failure.at] : [])]
  const from = network.isLive ? 0 : Math.max(0, Math.min(...times) - marginMs)
  const to = network.isLive ? getChartEnd(network) : Math.min(end, Math.max(...times) + marginMs)

  function listLanes(): Lane[] {
    const ticks = Array.from(
      { length: clockSamples },
      (_, index) => from + (index * (to - from)) / clockSamples,
    )
    const faults = [...health.values()].flat().map(({ at }) => at)
    const samples = [...new Set([...ticks, ...times, ...faults])]
      .filter((at) => at <= end)
      .sort((a, b) => a - b)
    return buildLanes(network, subject, samples, failure).sort(
      (a, b) => Number(b.node === subject) - Number(a.node === subject),
    )
  }

  function summary(at: number): string {
    const cells = buildLanes(network, subject, [at]).flatMap((lane) =>
      lane.node === subject ? [] : lane.cells,
    )
    const count = (...states: string[]) => cells.filter(([, { state = '' }]) => states.includes(state)).length
    const counts = { alive: count('present', 'stale'), suspect: count('suspect'), removed: count('absent') }
    const parts = Object.entries(counts).flatMap(([name, total]) => (total > 0 ? `${total} ${name}` : []))
    return `${subject} as its running peers see it: ${parts.join(', ')}`
  }

  return {
    kind: 'lanes',
    subject,
    from,
    to,
    keyframes: [from, ...changes, to],
    summary,
    plot: () => ({ kind: 'lanes', title: `Each node's view of ${subject}`, lanes: listLanes() }),
  }
}
