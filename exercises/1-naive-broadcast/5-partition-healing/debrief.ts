import { type DebriefSpec, format, type Run, sum } from '#checks'
import { measureBroadcast } from '#demos'
import { envelopeBytes } from '#trace'

const networks = {
  'partitioned-line': 'line of 5',
  'partitioned-mesh': 'full mesh of 5',
  'lossy-grid': '5×5 grid',
}

export const debrief: DebriefSpec = {
  scenarios: Object.keys(networks),
  measure({ getGradedRuns }) {
    const measure = (scenario: string) => summarize(getGradedRuns(scenario)[0])
    const { convergenceMs, messages, bytes } = measure('partitioned-mesh')
    const outcome =
      convergenceMs === null
        ? 'your nodes converged'
        : `your nodes converged in ${format.duration(convergenceMs)}`
    return {
      summary: `After a 10 s partition of the full mesh, ${outcome}. A node can find out that a partition has healed only by trying, so the price was ${format.count(messages, 'message')} (${format.bytes(bytes)}) that the partition dropped. Trying less often costs less, but delays recovery.`,
      table: {
        columns: [
          { heading: '10 s partition' },
          { heading: 'values' },
          { heading: 'time to converge', unit: 'ms' },
          { heading: 'messages dropped' },
          { heading: 'bytes dropped', unit: 'bytes' },
        ],
        rows: Object.entries(networks).map(([scenario, label]) => {
          const row = measure(scenario)
          return [label, row.values, row.convergenceMs, row.messages, row.bytes]
        }),
      },
      limitation:
        "reads on each side miss the other side's writes. In a partition, no design can both answer every request and return every acknowledged write (the CAP theorem).",
    }
  },
}

function summarize(run: Run) {
  const dropped = run.messages({ droppedBy: 'partition' })
  return {
    values: run.replicas.stored.size,
    convergenceMs: measureBroadcast(run).convergenceMs,
    messages: dropped.length,
    bytes: sum(dropped.map(({ event }) => envelopeBytes(event.src, event.dest, event.body))),
  }
}
