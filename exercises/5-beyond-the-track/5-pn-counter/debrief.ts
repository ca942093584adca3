import type { DebriefSpec } from '#checks'
import { findAddsUntil, getChanges, sumDeltas } from './checks.ts'

export const debrief: DebriefSpec = {
  scenarios: ['partition'],
  measure({ getGradedRuns }) {
    const [run] = getGradedRuns('partition')
    const { healedAt = 0, endsAt, nodes } = run
    const adds = findAddsUntil(run, endsAt)
    const readBefore = (id: string, time: number) =>
      getChanges(run).findLast(({ node, at }) => node === id && at < time)?.after ?? 0
    const [left, right] = [readBefore('n1', healedAt), readBefore('n5', healedAt)]
    return {
      summary: `In one run, a partition separated n1 from n5 for 10 s. When it healed, n1 read ${left} and n5 read ${right}. Merging those totals gives ${left + right} by sum, or ${Math.max(left, right)} by maximum. Your nodes converged on ${sumDeltas(adds)}. A total alone doesn't say which adds it includes.`,
      table: {
        columns: ['node', 'all of its own adds', 'value at the heal', 'final value'].map((heading) => ({
          heading,
        })),
        rows: nodes.map((id) => [
          id,
          sumDeltas(adds.filter(({ node }) => node === id)),
          readBefore(id, healedAt),
          readBefore(id, endsAt),
        ]),
      },
      limitation: 'if a client retries an add after a timeout, the counter counts it twice.',
    }
  },
}
