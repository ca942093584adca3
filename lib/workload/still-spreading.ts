import { carriedBy } from '../check/values/values-in-message.ts'
import { count, show, time } from '../check/words.ts'
import { type Value, valueKey } from '../protocol/message.ts'
import type { Facts } from '../trace/facts.ts'
import type { Reason } from './workload-result.ts'

/** Tells a slow program from one that drops values: a `lost` value first reached a node only after the reads at `lastAt` (ms). */
export function stillSpreading(facts: Facts, lost: Value[], lastAt: number): Reason | undefined {
  const values = new Set(lost)
  const arrived = new Set<string>()
  for (const { event, deliveries } of facts.serverMessages) {
    const { src, dest, body } = event
    const at = deliveries[0]?.at
    if (at === undefined) continue
    for (const value of carriedBy(body, values)) {
      const holders = facts.knowledge.get(valueKey(value))?.holders
      if (!holders?.has(src) || holders.has(dest) || arrived.has(`${dest} ${value}`)) continue
      if (at >= lastAt)
        return {
          message: `Values were still spreading at the last reads, at ${time(lastAt)}, which missed ${count(lost.length, 'value')}.`,
          chain: [`${src} sent ${show(value)} to ${dest} too late: it arrived at ${time(at)}.`],
          at: lastAt,
        }
      arrived.add(`${dest} ${value}`)
    }
  }
  return undefined
}
