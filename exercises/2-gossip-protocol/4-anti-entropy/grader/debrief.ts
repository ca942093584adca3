import { type DebriefSpec, format, type Run } from '#checks'
import type { Rng } from '#scenarios'
import { buildIdlePlan, idleSetSizes, measureIdleExchanges } from '../../../shared/idle-cost.ts'
import { measureRepair, repairBudget } from './checks.ts'

export const debrief: DebriefSpec = {
  scenarios: ['small-difference'],
  async measure({ getGradedRuns, run, runEarlier }) {
    const rows = await Promise.all(
      idleSetSizes.map(async (size) => {
        const plan = (rng: Rng) => buildIdlePlan(rng, size)
        const [earlier, own] = await Promise.all([runEarlier('2.3', plan), run(plan)])
        return {
          size,
          label: earlier.label,
          before: measureIdleExchanges(earlier.run),
          after: measureIdleExchanges(own),
        }
      }),
    )
    const { size, label, before, after } = rows.at(-1) as (typeof rows)[number]
    const saving = describeSaving(label, before.bytes / after.bytes)
    const ownRate = formatRate(after.perSecond)
    const earlierRate = formatRate(before.perSecond)
    return {
      summary:
        `With ${format.number(size)} values, ${saving}. ` +
        `Each of your nodes starts ${ownRate}, and ${label} starts ${earlierRate}.`,
      table: {
        columns: [
          { heading: 'values stored' },
          { heading: `${label}, per exchange`, unit: 'bytes' },
          { heading: 'your 2.4, per exchange', unit: 'bytes' },
        ],
        rows: rows.map((row) => [row.size, row.before.bytes, row.after.bytes]),
      },
      method: '3 nodes in sync. An exchange includes its replies.',
      limitation: describeRepair(getGradedRuns('small-difference')[0]),
    }
  },
}

const formatRate = (perSecond: number) =>
  `about ${Number(perSecond.toPrecision(perSecond < 10 ? 1 : 2))} exchanges/s`

/** Says how much the digests save. That may be nothing, if the learner's 2.3 already avoids sending its set. */
function describeSaving(label: string, ratio: number): string {
  if (ratio >= 1.5)
    return `${label} sends ${format.number(Number(ratio.toPrecision(2)))} times as many bytes per exchange as you do`
  return ratio > 1 ? 'your digests save little' : 'your digests save nothing'
}

function describeRepair(run: Run): string {
  const staleness = 'nodes that differ stay that way until an exchange repairs them.'
  const repair = measureRepair(run)
  if (repair === undefined) return staleness
  const { bytes, maxBytes, fullStateBytes, description } = repair
  const cost =
    `With both nodes' timers in step, repairing ${description} took ${format.bytes(bytes)}, ` +
    `counting all traffic from the heal until ${format.time(repairBudget.drainMs)} after the repair. ` +
    `Sending that run's whole set would take ${format.bytes(fullStateBytes)}.`
  const limitation = bytes > maxBytes ? 'a small difference is expensive to repair.' : staleness
  return `${limitation} ${cost}`
}
