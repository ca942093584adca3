import { type DebriefSpec, format, type Run } from '#checks'
import type { Rng } from '#scenarios'
import { buildIdlePlan, idleSetSizes, measureIdleBytes } from '../idle-cost.ts'
import { measureRepair } from './checks.ts'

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
          before: measureIdleBytes(earlier.run),
          after: measureIdleBytes(own),
        }
      }),
    )
    const { size, label, before, after } = rows.at(-1) as (typeof rows)[number]
    return {
      summary: `In sync with ${format.number(size)} values, each of your nodes sends ${format.bytes(after)}/s, and ${label} sends ${format.bytes(before)}/s. A digest is the same size for any set, so confirming that two nodes agree stays cheap as the set grows.`,
      table: {
        columns: [
          { heading: 'values stored' },
          { heading: `${label}, bytes/s`, unit: 'bytes' },
          { heading: 'with digests, bytes/s', unit: 'bytes' },
        ],
        rows: rows.map((row) => [row.size, row.before, row.after]),
      },
      limitation: describeRepair(getGradedRuns('small-difference')[0]),
    }
  },
}

function describeRepair(run: Run): string {
  const repair = measureRepair(run)
  if (repair === undefined) return 'a lost value stays lost until the next exchange.'
  const { bytes, maxBytes, fullStateBytes, description } = repair
  const cost = `Repairing ${description} took ${format.bytes(bytes)}, counting every message in both directions. That set of long strings is ${format.bytes(fullStateBytes)}.`
  return bytes > maxBytes
    ? `one digest shows that two sets differ, but not where. ${cost}`
    : `digests save bytes only while writes are rare; under steady load, most of them differ. ${cost}`
}
