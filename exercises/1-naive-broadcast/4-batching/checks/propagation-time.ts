import { type Finding, fail, formatTime, formatValue, holds, type Run, step } from '#checks'

/** Limits the time between the first and the last node learning a value. */
export function checkPropagationTime(run: Run, withinMs: number): Finding {
  for (const { value, learned } of run.index.replicaState.values()) {
    const [first] = learned.values()
    const last = [...learned.values()].at(-1)
    if (first === undefined || last === undefined || last.at <= first.at + withinMs) continue
    return fail({
      reason: 'slow-propagation',
      message: `Value ${formatValue(value)} took ${formatTime(last.at - first.at)} to reach ${last.node}. It should reach every node within ${formatTime(withinMs)}.`,
      at: first.at + withinMs,
      value,
      steps: [step.stateChanged(first), step.stateChanged(last)],
    })
  }
  return holds
}
