import type { DebriefSpec } from '#checks'
import { sumDeltas } from '#stores'
import { findAddsUntil, getChanges } from './checks.ts'

export const debrief: DebriefSpec = {
  scenarios: ['partition'],
  measure({ getGradedRuns }) {
    const [run] = getGradedRuns('partition')
    const { healedAt = 0, endsAt, nodes } = run
    const adds = findAddsUntil(run, endsAt)
    const readBefore = (id: string, time: number) =>
      getChanges(run).findLast(({ node, at }) => node === id && at < time)?.after ?? 0
    const left = readBefore('n1', healedAt)
    const right = readBefore('n5', healedAt)
    const earlier = findAddsUntil(run, run.partitions[0]?.from ?? 0)
    const during = adds.filter((add) => !earlier.includes(add))
    const total = sumDeltas(adds)
    const mergeSummary = describeMerges(left, right, total)
    return {
      summary:
        `Your nodes converged on ${total}. ` +
        `When the partition healed, n1 read ${left} and n5 read ${right}. ${mergeSummary}`,
      table: {
        columns: ['node', 'added before', 'added during', 'value at the heal', 'final value'].map(
          (heading) => ({
            heading,
          }),
        ),
        rows: nodes.map((id) => [
          id,
          ...[earlier, during].map((phase) => sumDeltas(phase.filter(({ node }) => node === id))),
          readBefore(id, healedAt),
          readBefore(id, endsAt),
        ]),
      },
      method: `The total was ${sumDeltas(earlier)} when a 10 s partition separated n1 and n2 from the rest.`,
      limitation: 'if a client retries an add after a timeout, the counter counts it twice.',
    }
  },
}

/** Shows only merges that go wrong. The sum is right by luck if the sides shared no adds, as when gossip is slow. */
function describeMerges(left: number, right: number, total: number): string {
  const wrong = Object.entries({ sum: left + right, maximum: Math.max(left, right) })
    .filter(([, merged]) => merged !== total)
    .map(([name, merged]) => `${merged} by ${name}`)
  return [
    wrong.length > 0 && `Merging those totals gives ${wrong.join(', or ')}.`,
    left + right === total &&
      total !== 0 &&
      `If two converged nodes merged by sum, they would get ${2 * total}.`,
    "A total alone doesn't say which adds it includes.",
  ]
    .filter(Boolean)
    .join(' ')
}
