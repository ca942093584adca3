// The rule for a run without the observer, in which only the clients' reads show what the nodes have.

import { groupBy } from '../../common/collections.ts'
import { formatTime, formatValue } from '../../common/format.ts'
import { type Finding, fail, failRequest, holds, skip } from '../../rules/checks/finding.ts'
import type { Run } from '../../rules/checks/run.ts'
import { getFaultTimes } from '../../rules/checks/settled-intervals.ts'
import { step } from '../../rules/checks/steps.ts'
import { sumDeltas } from '../../rules/checks/store/counter.ts'
import { findUnremovedWrites } from '../../rules/checks/values/set-workload.ts'
import { canonicalJson } from '../../simulator/protocol/canonical-json.ts'
import type { Json } from '../../simulator/protocol/message.ts'
import { type ObserverConfig, selectPart } from '../../simulator/trace/plan.ts'
import { containsValue, isAcknowledged, type Operation } from '../../simulator/trace/trace-index.ts'

/** Requires the live nodes' last reads to agree, and to have the acknowledged writes, if those came after the deadline for convergence. */
export function checkFinalReads(run: Run): Finding {
  const { expects } = run.plan
  const { observe: config } = run.plan.unobserved ?? run.plan
  const allReads = config ? run.requests(config.request.type) : []
  const readAt = allReads.at(-1)?.invokedAt ?? 0
  const reads = allReads.filter(
    ({ invokedAt, node }) => invokedAt === readAt && run.index.liveNodes.has(node),
  )
  const updates = run
    .requests()
    .filter(({ request, invokedAt }) => request.type !== config?.request.type && invokedAt < readAt)
  const withinMs = expects?.convergeWithinMs ?? (expects?.convergesByEnd ? 0 : Infinity)
  const deadline = findQuietTime(run, updates) + withinMs
  if (config === undefined || reads.length < 2 || readAt < deadline)
    return skip('clients read no two nodes after the deadline')

  for (const sameKey of groupBy(reads, ({ request }) => request.key).values()) {
    const results = sameKey.map((read) => ({ read, items: listItems(config, read) }))
    for (const { read: holder, items } of results)
      for (const [id, item] of items) {
        const other = results.find((result) => !result.items.has(id))?.read
        if (other) return failDisagreement(run, config, { holder, other, item, updates })
      }
  }
  return checkAckedWrites(run, config, reads, updates.filter(isAcknowledged))
}

/** Nodes also agree if all of them have lost a write. Which write wins a key, or a race with a remove, is left open. */
function checkAckedWrites(run: Run, config: ObserverConfig, reads: Operation[], acked: Operation[]): Finding {
  const { replicas } = run.plan.unobserved ?? run.plan
  const workload = replicas && 'workload' in replicas ? replicas.workload : undefined
  const added = [...(workload ? findUnremovedWrites(run, workload) : [])]
  for (const read of reads) {
    const items = listItems(config, read)
    const failRead = (write: Operation | undefined, problem: string) =>
      failRequest(read, {
        reason: 'final-read-lacks-write',
        message: `At ${formatTime(read.invokedAt)}, ${read.node}'s read ${problem}. ${unobservedNote}`,
        steps: [write && step.requested(write)],
      })
    for (const [value, writes] of added) {
      const write = writes.find((other) => acked.includes(other))
      if (write && !items.has(canonicalJson(value)))
        return failRead(write, `didn't return ${formatValue(value)}`)
    }
    const { key } = read.request
    const write = acked.findLast(({ request }) => key !== undefined && request.key === key)
    if (write && items.size === 0) return failRead(write, `returned no value for ${formatValue(key)}`)
    const total = replicas?.kind === 'counter' ? sumDeltas(run.requests('add')) : undefined
    if (total !== undefined && !items.has(canonicalJson(total)))
      return failRead(acked.at(-1), `didn't return the total of the adds, ${total}`)
  }
  return holds
}

const unobservedNote = "The workbench didn't read the nodes in this run."

/** When the last update had been answered, and the last fault had ended. */
function findQuietTime({ plan }: Run, updates: Operation[]): number {
  const faultTimes = plan.faults.flatMap(getFaultTimes)
  const updateTimes = updates.map(({ invokedAt, reply }) => reply?.at ?? invokedAt)
  return Math.max(plan.faultFreeAt ?? 0, ...faultTimes, ...updateTimes)
}

/** What a read returned, by canonical JSON: a set's values, a key's siblings, or a single value. */
function listItems(config: ObserverConfig, { reply }: Operation): Map<string, Json> {
  const stored = reply?.body[config.field]
  if (stored === undefined) return new Map()
  const { each = false, part } = 'keys' in config ? config : { each: true, part: undefined }
  const items = (each && Array.isArray(stored) ? stored : [stored]).map((item) => selectPart(item, part))
  return new Map(items.map((item) => [canonicalJson(item), item]))
}

type Disagreement = { holder: Operation; other: Operation; item: Json; updates: Operation[] }

function failDisagreement(
  run: Run,
  config: ObserverConfig,
  { holder, other, item, updates }: Disagreement,
): Finding {
  const { key } = holder.request
  const label = key === undefined ? formatValue(item) : `${formatValue(key)} = ${formatValue(item)}`
  const value = typeof item === 'string' || typeof item === 'number' ? item : undefined
  const isAboutItem = ({ request }: Operation) =>
    'keys' in config ? request.key === key : value !== undefined && containsValue(request, value)
  const update = updates.filter(isAcknowledged).findLast(isAboutItem)
  const heal = run.events('heal').at(-1)
  return fail({
    reason: 'final-reads-differ',
    message:
      `At ${formatTime(holder.invokedAt)}, ${holder.node}'s read returned ${label}, but ${other.node}'s didn't. ` +
      `By then, they should agree. ${unobservedNote}`,
    steps: [
      update && step.requested(update),
      heal && step.fault(heal),
      step.replied(holder, value),
      step.replied(other, value),
    ],
  })
}
