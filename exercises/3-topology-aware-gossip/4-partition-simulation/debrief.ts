import { type DebriefSpec, format } from '#checks'
import { broadcastRequest, sendToAll } from '#scenarios'
import type { Operation } from '#trace'
import { findBlockedArrivals } from './checks.ts'
import { healRequest, partitionRequest, planMesh } from './scenarios.ts'

const left = ['n1', 'n2']
const right = ['n3', 'n4', 'n5']
const healAt = 8000

/** Each read comes more than 3 s after the last change, when every passing program has settled. */
const reads = { 'before the partition': 3500, 'after a write on each side': 7500, 'after healing': 11_500 }

/** Only one side blocks, so that the other keeps sending and the trace shows the dropped messages. */
const requests = [
  broadcastRequest(100, 'n1', 11),
  ...left.flatMap((node) => [partitionRequest(4000, node, right), healRequest(healAt, node)]),
  broadcastRequest(4200, 'n1', 22),
  broadcastRequest(4200, 'n5', 33),
  ...Object.values(reads).flatMap((at) => sendToAll(at, ['n1', 'n5'], { type: 'read' })),
]

export const debrief: DebriefSpec = {
  async measure(context) {
    const run = await context.run(() => planMesh(5, requests))
    const hasMerged = [...run.replicas.stored].every((value) => run.replicas.nodesMissing(value).length === 0)
    const merge = hasMerged && run.events('learn').at(-1)
    const outcome = merge
      ? `merged ${format.duration(merge.at - healAt)} after healing`
      : "hadn't merged when the run ended"
    const readsAt = (at: number) => run.requests('read').filter(({ invokedAt }) => invokedAt === at)
    return {
      summary: `Only ${format.list(left)} were told to block the rest, so they dropped the ${format.count(findBlockedArrivals(run).length, 'message')} that the rest still sent. The two sides diverged, and ${outcome}. That's the CAP trade-off: you stayed available during the partition, and gave up consistency, since each side's reads missed the other's write.`,
      table: {
        columns: [{ heading: 'when' }, { heading: 'n1 read' }, { heading: 'n5 read' }],
        rows: Object.entries(reads).map(([label, at]) => [label, ...readsAt(at).map(formatRead)]),
      },
      limitation:
        'merging was easy only because values are never changed or removed. If both sides had sold the last seat on a plane, no merge could fix it.',
    }
  },
}

function formatRead({ reply }: Operation): string {
  const messages = reply?.body.messages
  return Array.isArray(messages) ? `[${messages.toSorted().join(', ')}]` : 'nothing'
}
