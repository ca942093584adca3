import { type DebriefSpec, format, type Run } from '#checks'
import { measureBroadcast } from '#demos'
import { buildIdlePlan, idleSetSizes, measureIdleBytes } from '../idle-cost.ts'

export const debrief: DebriefSpec = {
  scenarios: ['lossy-25', 'late-join'],
  async measure({ getGradedRuns, run }) {
    const lossy = formatConvergence(getGradedRuns('lossy-25')[0])
    const late = formatConvergence(getGradedRuns('late-join')[0])
    const bytes = await Promise.all(
      idleSetSizes.map(async (size) => measureIdleBytes(await run((rng) => buildIdlePlan(rng, size)))),
    )
    const [smallest = 0, largest = 0] = [bytes[0], bytes.at(-1)]
    return {
      summary: `With 30% loss, your 25 nodes converged ${lossy} after the last write, and a late node caught up in ${late}. Every round is another chance, so no loss is final. The price is that rounds continue when there's nothing new:`,
      table: {
        columns: [
          { heading: 'values stored' },
          { heading: 'idle traffic per node and second', unit: 'bytes' },
        ],
        rows: idleSetSizes.map((size, index) => [size, bytes[index] ?? 0]),
      },
      limitation:
        largest > 2 * smallest
          ? `your idle traffic grows with the set. With ${format.number(idleSetSizes.at(-1) ?? 0)} values, each node sends ${format.bytes(largest)}/s to peers that already have all of them.`
          : 'your idle traffic barely grows with the set, but nodes that differ must still find out which values are missing. 2.4 makes that cheap.',
    }
  },
}

function formatConvergence(run: Run): string {
  // Both runs converged, or the program wouldn't have passed.
  return format.duration(measureBroadcast(run).convergenceMs ?? 0)
}
