import { type Finding, fail, formatList, formatValue, holds, type Run, step } from '#checks'
import { getExpectedState, getFinalHolders, groupUpdatesByKey } from './updates.ts'

/** Every node's final set must follow observed-remove semantics. */
export function checkFinalState(run: Run): Finding {
  const { plan, events, end } = run.trace
  for (const [key, updates] of groupUpdatesByKey(run)) {
    const expected = getExpectedState(run, updates)
    const holders = getFinalHolders(run, key)
    const shouldBePresent = expected === 'present'
    const wrongNodes = plan.nodes.filter((node) => holders.has(node) !== shouldBePresent)
    const last = updates.at(-1)
    const node = wrongNodes.find((id) => id === last?.node) ?? wrongNodes[0]
    if (expected === undefined || node === undefined || last === undefined) continue
    const { value, at } = last
    const label = formatValue(value)
    return fail({
      reason: shouldBePresent ? 'add-lost' : 'remove-lost',
      message: shouldBePresent
        ? `${label} is missing from ${formatList(wrongNodes)}. It should be present, because one of its adds wasn't observed by any remove.`
        : `${label} is still on ${formatList(wrongNodes)}. It should be gone, because each of its adds was observed by a remove.`,
      at,
      value,
      steps: [
        ...updates.map((update) =>
          step.event(update.arrival, `${update.node} acknowledged ${update.kind} ${label}.`, value),
        ),
        ...events.filter((event) => event.kind === 'cut' || event.kind === 'heal').map(step.fault),
        step.note(end.at, `${node} ended the run ${shouldBePresent ? 'without' : 'with'} ${label}.`, {
          node,
          value,
        }),
      ],
    })
  }
  return holds
}
