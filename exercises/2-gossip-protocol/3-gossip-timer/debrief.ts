import { type DebriefSpec, format, type Run, sum } from '#checks'
import { measureBroadcast } from '#demos'
import { buildIdlePlan, idleSetSizes, measureIdleBytes } from '../idle-cost.ts'

export const debrief: DebriefSpec = {
  scenarios: ['lossy-25', 'late-join'],
  async measure({ getGradedRuns, run }) {
    const lossy = formatConvergence(getGradedRuns('lossy-25'))
    const late = formatConvergence(getGradedRuns('late-join'))
    const bytes = await Promise.all(
      idleSetSizes.map(async (size) => measureIdleBytes(await run((rng) => buildIdlePlan(rng, size)))),
    )
    const [smallest = 0, largest = 0] = [bytes[0], bytes.at(-1)]
    return {
      summary: `With 30% loss, your 25 nodes converged ${lossy} after the last write. With 9 nodes and no loss, a late node caught up in ${late}. Both are means of ${getGradedRuns('late-join').length} runs. The price is that rounds continue when there's nothing new. Here, 3 nodes are in sync, with the default K and interval:`,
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
          : `your idle traffic barely grows with the set, but it never stops. With ${format.number(idleSetSizes.at(-1) ?? 0)} values, each node sends ${format.bytes(largest)}/s to peers that need nothing.`,
    }
  },
}

function formatConvergence(runs: Run[]): string {
  // Every run converged, or the program wouldn't have passed.
  return format.duration(sum(runs.map((run) => measureBroadcast(run).convergenceMs ?? 0)) / runs.length)
}
