import { type DebriefSpec, format, measureTimeToConverge, type Run, ungradedRuns } from '#checks'
import { broadcastRequest, planSeeds, sendToAll } from '#scenarios'
import type { Operation } from '#trace'
import { convergeWithinMs, findBlockedArrivals } from './checks.ts'
import { healRequest, partitionRequest, planMesh } from './scenarios.ts'

const left = ['n1', 'n2']
const right = ['n3', 'n4', 'n5']

/** These avoid round numbers, because the time to merge depends on where a heal falls between two gossip rounds. */
const healTimes = [8037, 8251, 8463, 8679, 8883]

/** Each read comes more than 3 s after the last change, when every passing program has settled. */
const reads = { 'before the partition': 3500, 'after a write on each side': 7500, 'after healing': 12_000 }

/** Only one side blocks, so that the other keeps sending and the trace shows the dropped messages. */
function planPartition(healAt: number) {
  const requests = [
    broadcastRequest(100, 'n1', 11),
    ...left.flatMap((node) => [partitionRequest(4000, node, right), healRequest(healAt, node)]),
    broadcastRequest(4200, 'n1', 22),
    broadcastRequest(4200, 'n5', 33),
    ...Object.values(reads).flatMap((at) => sendToAll(at, ['n1', 'n5'], { type: 'read' })),
  ]
  return planMesh(5, requests)
}

export const debrief: DebriefSpec = {
  async measure(context) {
    const plans = planSeeds(healTimes.length, (_, index) => planPartition(healTimes[index] as number))
    const runs = await Promise.all(plans.map(context.run))
    const [run] = runs as [Run]
    const mergeTimes = runs.map(
      (result, index) => measureTimeToConverge(result, healTimes[index]) ?? Infinity,
    )
    const outcome = mergeTimes.every(Number.isFinite)
      ? `merged ${format.durationRange(mergeTimes)} after healing`
      : "hadn't always merged by the end"
    const readsAt = (at: number) => run.requests('read').filter(({ invokedAt }) => invokedAt === at)
    const dropped = format.count(findBlockedArrivals(run).length, 'message')
    return {
      summary:
        "Both sides stayed available, but each side's read missed the other's write: that's the CAP trade-off. " +
        `In ${runs.length} runs with different heal times, the sides ${outcome}.`,
      table: {
        columns: [{ heading: 'when' }, { heading: 'n1 read' }, { heading: 'n5 read' }],
        rows: Object.entries(reads).map(([label, at]) => [label, ...readsAt(at).map(formatRead)]),
      },
      ...(Math.max(...mergeTimes) > convergeWithinMs && ungradedRuns),
      method: `One run. ${format.list(left)} blocked the other three nodes, and dropped ${dropped}.`,
      limitation:
        'merging was easy only because values are never changed or removed. ' +
        'If both sides had sold the last seat on a plane, no merge could fix it.',
    }
  },
}

function formatRead({ reply }: Operation): string {
  const messages = reply?.body.messages
  return Array.isArray(messages) ? `[${messages.toSorted().join(', ')}]` : 'nothing'
}
