import { formatTime, formatValue, pluralize } from '../format.ts'
import { findEchoes } from '../network/echoes.ts'
import { Forest } from '../network/graph.ts'
import type { Run } from '../run.ts'
import { findValueForwards } from '../values/forwarded-values.ts'
import type { SetWorkload } from '../values/set-workload.ts'

/** Values keep to the edges of one tree, and go back over the edge they came by. */
export function detectEchoToSender(run: Run, workload: SetWorkload): string | undefined {
  const all = findValueForwards(run, workload)
  const forest = new Forest()
  if (all.some(({ forward: { event } }) => forest.add(event.src, event.dest) !== undefined)) return undefined
  // One of another type is a receipt, if an expensive one.
  const echoes = findEchoes(run, workload, all).filter(
    ({ incoming, outgoing }) => incoming.body.type === outgoing.body.type,
  )
  const [first] = echoes
  if (first === undefined) return undefined
  const { value, arrivedAt, outgoing } = first
  return `${outgoing.src} got ${formatValue(value)} from ${outgoing.dest} at ${formatTime(arrivedAt)} and sent it back there at ${formatTime(outgoing.at)}. In this run ${pluralize(echoes.length, 'forward')} of ${all.length} went back so.`
}
