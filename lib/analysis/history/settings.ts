import { getActiveFaults } from '../../rules/scenarios/active-faults.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { HistoryMoment } from './moments.ts'

type Setting = Omit<HistoryMoment, 'states'>

const halfMicrosecond = 0.0005

/** Adds the faults that leave no event in a trace, such as a new loss rate, up to the simulated time `until`. */
export function addSettings(moments: HistoryMoment[], plan: Plan, until: number): HistoryMoment[] {
  const all = [...moments]
  // A playground's active faults all end at `plan.until`, only because that's the present.
  for (const { at, event } of listSettings(plan).filter(({ at }) => at <= until && at < plan.until)) {
    const previous = all.findLastIndex((moment) => moment.at < at)
    all.splice(previous + 1, 0, { at, event, states: all[previous]?.states ?? [] })
  }
  return all
}

function listSettings(plan: Plan): Setting[] {
  const skews = Object.entries(plan.skew ?? {})
    .filter(([node, ms]) => ms !== 0 && plan.nodes.includes(node))
    .map(([node, ms]): Setting => ({ at: 0, event: { kind: 'skew', node, ms } }))
  const faults = plan.faults.flatMap((fault): Setting[] => {
    if (fault.kind === 'drop-message' || fault.kind === 'duplicate-message')
      return [{ at: fault.at, event: { kind: fault.kind, message: fault.message } }]
    if (fault.kind !== 'loss' && fault.kind !== 'latency') return []
    return [fault.from, fault.to].map((at) => {
      const { loss: probability, latency } = getActiveFaults(plan, at + halfMicrosecond)
      return {
        at,
        event: fault.kind === 'loss' ? { kind: 'loss', probability } : { kind: 'latency', latency },
      }
    })
  })
  return [...skews, ...faults]
}
