import { type Finding, findPartitions, formatList, formatTime, formatValue, holds, type Run } from '#checks'
import { fateOf, holdersOf, updatesByKey } from './updates.ts'

/** At the end every node shows each element that must be there, and none that must be gone. */
export function showsWhatIsLeft(run: Run): Finding {
  const { nodes } = run.trace.plan
  for (const [key, updates] of updatesByKey(run)) {
    const fate = fateOf(run, updates)
    const holders = holdersOf(run, key)
    const wrong = nodes.filter((node) => fate !== undefined && holders.has(node) !== (fate === 'there'))
    const [first] = updates
    if (wrong.length === 0 || first === undefined) continue
    const told = updates.map(({ kind, node, at }) => `${node} took "${kind}" at ${formatTime(at)}.`)
    const cuts = findPartitions(run).map(
      ({ from, to }) => `A cut kept the sides apart from ${formatTime(from)} to ${formatTime(to)}.`,
    )
    const should =
      fate === 'there'
        ? `should be there, for an addition of it was never removed by anybody who had heard of it; at the end ${formatList(wrong)} ${wrong.length === 1 ? 'does' : 'do'} not show it`
        : `should be gone, for each addition of it was removed by somebody who had heard of it; at the end ${formatList(wrong)} still ${wrong.length === 1 ? 'shows' : 'show'} it`
    return {
      kind: 'fails',
      at: updates.at(-1)?.at ?? first.at,
      message: `${formatValue(first.value)} ${should}.`,
      chain: [...told, ...cuts],
    }
  }
  return holds
}
