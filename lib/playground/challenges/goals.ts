import { formatList, formatValue } from '../../common/format.ts'
import { type Finding, fail, type Rule } from '../../rules/checks/finding.ts'
import type { Exchange, Run } from '../../rules/checks/run.ts'
import { step } from '../../rules/checks/steps.ts'
import type { Value } from '../../simulator/protocol/message.ts'

/** Says, in a sentence, why an attempt falls short of the goal. The first one that a rule yields is shown. */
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
      const [victim] = missing
      if (victim === undefined) continue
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
          steps: [
            step.requested(write.operation, value),
            step.missing(run.endsAt, `${summary}.`, { node: victim, value }),
          ],
        })
    }
    yield notMet(
      writes.length === 0
        ? 'No broadcast was acknowledged.'
        : 'Every live node got every acknowledged value.',
    )
  }
}
