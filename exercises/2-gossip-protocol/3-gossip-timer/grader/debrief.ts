import { type DebriefSpec, format, measureTimeToConverge } from '#checks'
import { buildIdlePlan, idleSetSizes, measureIdleBytes } from '../../../shared/idle-cost.ts'

export const debrief: DebriefSpec = {
  scenarios: ['lossy-25'],
  async measure({ getGradedRuns, run }) {
    // Every run converged, or the program wouldn't have passed.
    const delays = getGradedRuns('lossy-25').map((lossy) => measureTimeToConverge(lossy) ?? 0)
    const bytes = await Promise.all(
      idleSetSizes.map(async (size) => measureIdleBytes(await run((rng) => buildIdlePlan(rng, size)))),
    )
    const smallest = bytes[0] ?? 0
    const largest = bytes.at(-1) ?? 0
    const maxSetSize = format.number(idleSetSizes.at(-1) ?? 0)
    const maxRate = format.bytes(largest)
    return {
      summary:
        `Your 25 nodes converged ${format.durationRange(delays)} after the last write, ` +
        `in ${delays.length} runs with 30% loss. ` +
        "The price is that rounds continue when there's nothing new.",
      table: {
        columns: [
          { heading: 'values stored' },
          { heading: 'idle traffic per node per second', unit: 'bytes' },
        ],
        rows: idleSetSizes.map((size, index) => [size, bytes[index] ?? 0]),
      },
      method: '3 nodes in sync, with the default K and interval.',
      limitation:
        largest > 2 * smallest
          ? 'your idle traffic grows with the set. ' +
            `With ${maxSetSize} values, each node sends ${maxRate}/s to peers that already have all of them.`
          : 'your idle traffic barely grows with the set, but it never stops. ' +
            `With ${maxSetSize} values, each node sends ${maxRate}/s to peers that need nothing.`,
    }
  },
}
