import { formatList, formatValue } from '../../common/format.ts'
import { type Finding, fail, type Rule } from '../../rules/checks/finding.ts'
import type { Exchange, Run } from '../../rules/checks/run.ts'
import { type Step, step } from '../../rules/checks/steps.ts'
import { explainMissingValue } from '../../rules/checks/values/missing-values.ts'
import type { Value } from '../../simulator/protocol/message.ts'

/** Says, in a sentence, why an attack falls short of the goal. The first one that a rule yields is shown. */
export const notMet = (sentence: string): Finding => ({ kind: 'skipped', skipReason: sentence })

/** An acknowledged broadcast that some live nodes lack at the end of the run. `holders` are the other live nodes. */
export type ValueGap = { value: Value; write: Exchange; missing: string[]; holders: string[] }

/**
 * A goal that is met if a live node ends up without an acknowledged broadcast. `findShortfall` adds conditions: it returns
 * a clause that continues "but", or nothing if the gap meets the goal.
 */
export function leavesGap(findShortfall: (gap: ValueGap, run: Run) => string | false | undefined): Rule {
  return function* (run) {
    const writes = run.exchanges('broadcast')
    for (const write of writes.toReversed()) {
      const value = write.request.message as Value
      const missing = run.replicas.nodesMissing(value)
      if (missing.length === 0) continue
      const holders = run.liveNodes.filter((node) => !missing.includes(node))
      const gap =
        holders.length === 0
          ? 'is gone from every live node'
          : `is still missing on ${formatList(missing, 6)}`
      const summary = `Value ${formatValue(value)}, which ${write.node} acknowledged, ${gap}`
      const shortfall = findShortfall({ value, write, missing, holders }, run)
      if (shortfall) yield notMet(`${summary}, but ${shortfall}.`)
      else
        yield fail({
          reason: 'value-missing',
          message: `${summary}.`,
          value,
          nodes: missing,
          at: run.endsAt,
          steps: explainGap({ value, write, missing, holders }, run),
        })
    }
    yield notMet(
      writes.length === 0
        ? 'No broadcast was acknowledged.'
        : 'Every live node got every acknowledged value.',
    )
  }
}

function explainGap(gap: ValueGap, run: Run): Step[] {
  const { value, missing, write } = gap
  const steps = explainCrashedRelay(gap, run) ?? explainDeadEnds(gap, run)
  return steps
    ? [step.requested(write.operation, value), ...steps]
    : explainMissingValue(run, value, missing, write.operation)
}

/** A node that acked the value, failed to pass it on, and then crashed. */
function explainCrashedRelay({ value, missing }: ValueGap, run: Run): Step[] | undefined {
  const learned = run.replicas.learned(value)
  if (missing.some((node) => learned.has(node))) return undefined
  for (const crash of run.events('crash')) {
    const { node } = crash
    const learn = learned.get(node)
    const trigger = learn && run.triggerOf(learn)
    const ack = trigger?.message?.reply
    const lost = run
      .forwards({ from: node, carrying: value })
      .findLast(({ deliveries }) => deliveries.length === 0)
    if (trigger?.kind !== 'node' || !ack?.deliveries.length || ack.event.body.type === 'error' || !lost)
      continue
    const text = `${node} acked ${formatValue(value)} to ${trigger.from} before ${formatList(missing)} had it.`
    return [
      step.sent(trigger.message, value),
      step.sent(lost, value),
      step.cause(step.event(ack.event, text, value)),
      step.fault(crash),
    ]
  }
  return undefined
}

/** The copies that went to crashed nodes, if none was ever addressed to a node that lacks the value. */
function explainDeadEnds({ value, missing }: ValueGap, run: Run): Step[] | undefined {
  const learned = run.replicas.learned(value)
  if (missing.some((to) => learned.has(to) || run.messages({ to, carrying: value }).length > 0))
    return undefined
  const lost = run.nodes
    .filter((node) => !learned.has(node))
    .flatMap((to) => run.messages({ to, carrying: value, droppedBy: 'crashed' }).slice(0, 1))
  return lost.length > 0 ? lost.map((sent) => step.sent(sent, value)) : undefined
}
