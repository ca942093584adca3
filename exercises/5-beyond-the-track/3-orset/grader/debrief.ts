import { type DebriefSpec, format, type Run } from '#checks'
import { convergeWithinMs, partition, partitionInHalf } from '#scenarios'
import { addRequest as add, afterDeadline, removeRequest as remove } from '../../../shared/sets.ts'
import { earlyUntil, lateFrom, measureMessageGrowth } from './checks.ts'
import { plan } from './scenarios.ts'

const nodes = ['n1', 'n2']

/** What happens during the partition to the elements 1, 2 and 3, which both nodes have. */
const conflicts = ['n1 removes 1, then adds it again', 'n2 adds 2, then n1 removes it', 'n1 removes 3']

function planConflicts() {
  const from = convergeWithinMs + 200
  const to = convergeWithinMs + 1200
  const requests = [
    ...[1, 2, 3].map((element) => ({ at: 100, node: 'n1', body: add(element) })),
    { at: from + 300, node: 'n1', body: remove(1) },
    { at: from + 600, node: 'n1', body: add(1) },
    { at: from + 300, node: 'n2', body: add(2) },
    { at: from + 600, node: 'n1', body: remove(2) },
    { at: from + 300, node: 'n1', body: remove(3) },
  ]
  const faults = [partition('halves', from, to, partitionInHalf(nodes))]
  return plan({ nodes, requests, faults, readAt: afterDeadline(to) })
}

export const debrief: DebriefSpec = {
  scenarios: ['churn'],
  async measure({ getGradedRuns, run, runEarlier }) {
    const [own, earlier] = await Promise.all([run(planConflicts), runEarlier('4.2', planConflicts)])
    const [churn] = getGradedRuns('churn')
    const { early, late, isBounded } = measureMessageGrowth(churn)
    const trend = isBounded
      ? 'repeated removals add little or nothing to your gossip'
      : 'your gossip grows with the history of the set'
    const removalCount = churn.requests('remove').length
    const earlySize = format.bytes(early.bytes)
    const lateSize = format.bytes(late.bytes)
    return {
      summary:
        'Your remove cancels the adds that it observed, not the element. ' +
        `In a run with ${removalCount} removals, your largest message was ` +
        `${earlySize} in the first ${format.time(earlyUntil)}, and ${lateSize} after ${format.time(lateFrom)}, so ${trend}.`,
      table: {
        columns: ['while partitioned', earlier.label, 'your 5.3'].map((heading) => ({
          heading,
        })),
        rows: conflicts.map((label, i) => [
          label,
          describeOutcome(earlier.run, i + 1),
          describeOutcome(own, i + 1),
        ]),
      },
      method: 'A separate run, in which two nodes start with {1,2,3}.',
      limitation:
        "adds win even when they shouldn't. " +
        'If one node revokes a permission while another grants it again, the permission stays. ' +
        'And no merge can enforce a limit, such as "at most 50 seats".',
    }
  },
}

function describeOutcome(run: Run, element: number): string {
  const missing = run.replicas.nodesMissing(element)
  if (missing.length === 0) return 'present'
  return missing.length === nodes.length ? 'gone' : 'nodes disagree'
}
