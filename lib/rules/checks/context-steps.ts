import { groupBy } from '../../common/collections.ts'
import { formatExactTime, formatList, formatSkew, formatTime, pluralize } from '../../common/format.ts'
import { withoutIds } from '../../simulator/protocol/message.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import { getContentKey } from '../../simulator/trace/lazy-body.ts'
import type { Latency } from '../../simulator/trace/plan.ts'
import { getStartMs, startsInLockstep } from '../../simulator/trace/start-times.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import type { Violation } from './finding.ts'
import { type CitedEvents, listMessageFaults } from './message-faults.ts'
import type { Run } from './run.ts'
import { sortSteps } from './step-order.ts'
import { type Step, step } from './steps.ts'

const maxListedRequests = 4
const maxListedStarts = 3
/** For each kind of fault. */
const maxListedFaults = 3

/**
 * For a plan in which everything is there for a reason, because it was shrunk or played by hand. Each request and fault
 * before the failure gets a step, or is counted by one.
 */
export function addContextSteps(run: Run, violation: Violation): Violation {
  const { steps } = violation
  const events = steps.flatMap(({ eventId = -1 }) => run.trace.events[eventId] ?? [])
  const cited: CitedEvents = {
    ids: new Set(events.map(({ id }) => id)),
    messages: events.flatMap((event) => ('message' in event ? (run.index.sent[event.message] ?? []) : [])),
    value: violation.value,
    until: Math.max(violation.at, ...steps.map(({ at }) => at)),
  }
  const others = [listFaults, listRestarts, listLatencyChanges, listRequests, listMessageFaults].flatMap(
    (list) => list(run, cited),
  )
  const added = [...listStartSpread(run, violation), ...others].map(
    (other): Step => ({ ...other, isContext: true }),
  )
  return { ...violation, steps: sortSteps([...added, ...steps]) }
}

/** Shrinking keeps the spread only if the failure needs it. It delays only timers, and isn't a fault. */
function listStartSpread({ plan }: Run, { steps }: Violation): Step[] {
  if (!plan.shrunkFrom || startsInLockstep(plan)) return []
  const cited = steps.toReversed().flatMap(({ node, link }) => [node, link?.to, link?.from])
  const [first, ...later] = [...new Set([...cited, ...plan.nodes])]
    .flatMap((node) => (node && plan.nodes.includes(node) ? { node, at: getStartMs(plan, node) } : []))
    .slice(0, maxListedStarts)
    .sort((a, b) => a.at - b.at)
  if (first === undefined) return []
  const delays = later.map(({ node, at }) => `${node}'s are ${formatTime(at - first.at)}`)
  return [step.note(first.at, `Timers are staggered: ${formatList(delays)} behind ${first.node}'s.`)]
}

type FaultStart = EventOf<'crash' | 'pause' | 'clock' | 'partition'>

const faultNames = { crash: 'crashes', pause: 'pauses', clock: 'clock jumps', partition: 'partitions' }

function listFaults(run: Run, { ids, messages, value, until }: CitedEvents): Step[] {
  const faults = run.events('crash', 'pause', 'clock', 'partition').filter((event) => {
    if (event.at > until || ids.has(event.id)) return false
    if (event.kind === 'pause' && pausesEveryNode(run, event)) return event.node === run.nodes[0]
    if (event.kind !== 'partition') return true
    // Some scenarios isolate their replicas for the whole run, which isn't a fault.
    if (event.at <= 0 && !findEnd(run, event)) return false
    // "The partition dropped the message" needs no introduction, unless there were several or the learner made it.
    const isImplied = messages.some(({ drops }) => drops.some(({ by }) => by === event.name))
    return !(isImplied && run.partitions.length === 1 && run.plan.shrunkFrom)
  })
  const copies = value === undefined ? [] : run.messages({ carrying: value })
  const droppedBy = new Set(copies.flatMap(({ drops }) => drops.map(({ by }) => by)))
  function describe(event: FaultStart): Step {
    const hasDroppedValue = event.kind === 'partition' && droppedBy.has(event.name)
    const fault = hasDroppedValue ? step.decisive(step.fault(event)) : step.fault(event)
    const end = findEnd(run, event)
    if (end && pausesEveryNode(run, event))
      return { ...fault, text: `Every node was paused for ${formatSkew(end.at - event.at)}.` }
    if (end === undefined || ids.has(end.id)) return fault
    const verb = end.kind === 'heal' ? 'healed' : end.kind === 'start' ? 'restarted' : 'resumed'
    // With less precision than the step's own time, a fault could seem to end before it starts.
    return { ...fault, text: `${fault.text} It ${verb} at ${formatExactTime(end.at)}.` }
  }
  return [...groupBy(faults, ({ kind }) => kind)].flatMap(([kind, group]) => {
    if (group.length <= maxListedFaults) return group.map(describe)
    const folded = group.slice(0, -1)
    const text = `There were ${folded.length} other ${faultNames[kind]}`
    return [step.summary('fault', folded, text), ...group.slice(-1).map(describe)]
  })
}

/** Without its restart, a crash that the check cites would look permanent. */
function listRestarts(run: Run, { ids, until }: CitedEvents): Step[] {
  return run.events('crash').flatMap((crash) => {
    const end = ids.has(crash.id) ? findEnd(run, crash) : undefined
    return end && end.at <= until && !ids.has(end.id) ? step.fault(end) : []
  })
}

/** An attack pauses the whole cluster to wait out a timeout, which is one step. */
function pausesEveryNode({ plan }: Run, { kind, at }: FaultStart): boolean {
  const ends = plan.faults.flatMap((fault) => (fault.kind === 'pause' && fault.from === at ? fault.to : []))
  return kind === 'pause' && ends.length === plan.nodes.length && new Set(ends).size === 1
}

function findEnd(run: Run, fault: FaultStart) {
  const endKind = { crash: 'start', pause: 'resume', partition: 'heal', clock: undefined }[fault.kind]
  const subject = 'name' in fault ? fault.name : fault.node
  return run
    .events('start', 'resume', 'heal')
    .find(
      (end) => end.id > fault.id && end.kind === endKind && ('name' in end ? end.name : end.node) === subject,
    )
}

/** These faults have no event in the trace. */
function listLatencyChanges({ plan }: Run, { until }: CitedEvents): Step[] {
  return plan.faults.flatMap((fault) => {
    if (fault.kind !== 'latency' || fault.from >= until) return []
    const end = fault.to < until ? ` until ${formatTime(fault.to)}` : ''
    const text = `The latency changed to ${formatLatency(fault.latency)}${end}.`
    return { ...step.note(fault.from, text), standsFor: { kind: 'fault', count: 1 } }
  })
}

function formatLatency(latency: Latency): string {
  switch (latency.kind) {
    case 'constant':
      return formatTime(latency.ms)
    case 'uniform':
      return `between ${formatTime(latency.min)} and ${formatTime(latency.max)}`
    case 'exponential':
      return `a mean of ${formatTime(latency.mean)}`
  }
}

function listRequests({ plan, index }: Run, { messages, until }: CitedEvents): Step[] {
  const planned = groupBy(
    plan.operations.filter(({ isSetup }) => !isSetup),
    ({ client, node, body }) => `${client} ${node} ${body.type}`,
  )
  const findPlanned = ({ client, node, request }: Operation) =>
    planned.get(`${client} ${node} ${request.type}`)
  // A read's reply says all that its request would.
  const isShown = ({ sent, request }: Operation) =>
    messages.some(
      (other) => other === sent || (other === sent.reply && request.type === plan.observe?.request.type),
    )
  const isTraffic = (operation: Operation) =>
    findPlanned(operation)?.some(
      ({ isTraffic, body }) =>
        isTraffic && getContentKey(body) === getContentKey(withoutIds(operation.request)),
    ) === true
  const requests = index.operations.filter(
    (other) => other.invokedAt <= until && findPlanned(other) && !isShown(other),
  )
  // The playground's steady traffic mustn't bury the learner's own requests.
  return [...groupBy(requests, isTraffic).values()].flatMap(foldRequests)
}

/** The last request of each type keeps its step, as an example of the others. */
function foldRequests(requests: Operation[]): Step[] {
  const describe = (listed: Operation[]) => listed.map((request) => step.requested(request))
  if (requests.length <= maxListedRequests) return describe(requests)
  return [...groupBy(requests, ({ request }) => request.type)].flatMap(([type, group]) => {
    const folded = group.slice(0, -1).map(({ sent }) => sent.event)
    if (folded.length < 2) return describe(group)
    const nodes = [...new Set(folded.map(({ dest }) => dest))]
    const receivers = nodes.length > 2 ? pluralize(nodes.length, 'node') : formatList(nodes)
    const text = `Clients sent ${pluralize(folded.length, `other ${type} request`)} to ${receivers}`
    return [step.summary('request', folded, text), ...describe(group.slice(-1))]
  })
}
