import { formatList, formatTime, formatValue } from '../../../common/format.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { containsValue, isLateReply } from '../../../simulator/trace/trace-index.ts'
import { describeTrigger, isTrigger } from '../deviation.ts'
import { type Finding, fail, holds, skip } from '../finding.ts'
import type { Run } from '../run.ts'
import { findSettledIntervals } from '../settled-intervals.ts'
import type { StateRow } from '../state-comparison.ts'
import { type Step, step } from '../steps.ts'
import { getHappensBefore } from '../values/causal-paths.ts'
import { explainByExchanges } from '../values/exchanges.ts'
import { explainMissingValue } from '../values/missing-values.ts'
import { checkReads } from '../values/reads.ts'
import { hasPayload } from '../values/request-types.ts'
import { type ElementHistory, findElementHistories, hadElement } from './element-histories.ts'
import {
  type ElementVerdict,
  getReasonToKeep,
  judgeElement,
  judgeElements,
  type SetDeviation,
  type SetSpec,
} from './set-model.ts'

/** Fails at the first moment that any node's state contradicts the reference model. */
export function checkSetModel(run: Run, spec: SetSpec): Finding {
  const [first] = judgeElements(run, spec)
    .flatMap((element) => element.deviations.map((deviation) => ({ element, deviation })))
    .sort((a, b) => a.deviation.event.id - b.deviation.event.id)
  if (first === undefined) return holds
  const { element, deviation } = first
  const { node, expected, event } = deviation
  const label = formatValue(element.value)
  return fail({
    reason: 'differs-from-model',
    message:
      expected === 'present'
        ? `${node} should have had ${label}, because no remove that could have reached ${node} canceled it.`
        : `${node} shouldn't have had ${label}, because it was removed or no add had reached ${node}.`,
    at: event.at,
    value: element.value,
    steps: [...describeUpdates(element, event.id), ...describeSetDeviation(run, element, deviation)],
  })
}

/** Like `checkReads`, but also shows the message or timer that made an element disappear. */
export function checkSetReads(run: Run, spec: SetSpec): Finding {
  const finding = checkReads(run, spec.workload)
  if (finding.kind !== 'fails' || finding.reason !== 'value-disappeared') return finding
  const element = judgeElements(run, spec).find(({ value }) => value === finding.value)
  const event = element?.changes.find(({ kind }) => kind === 'forget')
  if (element === undefined || event === undefined) return finding
  const { node, value } = event
  const why = spec.workload.removeType
    ? ', but no client had removed it.'
    : '. A grow-only set never shrinks.'
  return fail({
    ...finding,
    message: `${formatValue(value)} disappeared from ${node}'s set${why}`,
    steps: [
      ...describeUpdates(element, event.id),
      ...describeSetDeviation(run, element, {
        node,
        event,
        expected: 'present',
        reason: getReasonToKeep(spec),
      }),
    ],
  })
}

/** From each deadline on, all nodes must agree on each element, and match the model if it predicts an outcome. */
export function checkSetConvergence(run: Run, spec: SetSpec): Finding {
  const { plan } = run.trace
  const elements = judgeElements(run, spec)
  const requests = run.requests().filter(({ request }) => request.type !== spec.workload.readType)
  for (const { deadline, until } of findSettledIntervals(run, requests, spec.convergeWithinMs)) {
    const soFar = elements.map(({ value, updates, changes }) =>
      judgeElement(run, spec, {
        value,
        updates: updates.filter(({ arrival }) => arrival.at < until),
        changes: changes.filter(({ at }) => at < until),
      }),
    )
    const finding = checkAgreement(run, soFar, deadline)
    if (finding.kind === 'fails') return finding
  }
  const updateTimes = elements.flatMap(({ updates }) =>
    updates.map(({ ack, arrival }) => (ack ?? arrival).at),
  )
  const faultEnds = [plan.faultFreeAt ?? 0, ...run.partitions.map(({ to }) => to)]
  const deadline = Math.max(...updateTimes, ...faultEnds) + spec.convergeWithinMs
  if (plan.until < deadline) return skip('the run ended before the deadline')
  return checkAgreement(run, elements, deadline)
}

function checkAgreement(run: Run, elements: ElementVerdict[], deadline: number): Finding {
  const { plan } = run
  const failures = elements.flatMap((element) => {
    const { outcome, changes, deviations } = element
    const hasBeen = (node: string, kind: 'learn' | 'forget') => {
      const own = changes.filter((change) => change.node === node)
      const atDeadline = own.findLast(({ at }) => at <= deadline)?.kind ?? 'forget'
      return atDeadline === kind || own.some((change) => change.at > deadline && change.kind === kind)
    }
    const holders = plan.nodes.filter((node) => hasBeen(node, 'learn'))
    const others = plan.nodes.filter((node) => hasBeen(node, 'forget'))
    // If either outcome is allowed, the nodes only have to agree.
    const nodesAgree = holders.length === 0 || others.length === 0
    if (outcome === undefined && nodesAgree) return []
    const dissenters = outcome === 'absent' ? holders : others
    const wrongNodes = outcome === undefined ? plan.nodes : dissenters
    if (wrongNodes.length === 0) return []
    const candidates = deviations.filter(({ expected }) => expected === (outcome ?? expected))
    // A node that has recovered by the deadline isn't the one that the failure names.
    const deviation = candidates.find(({ node }) => wrongNodes.includes(node)) ?? candidates[0]
    return [{ element, holders, others, deviation }]
  })
  // The earliest deviation is the closest to the bug. Later ones may be its consequences.
  const getRank = ({ element, deviation }: (typeof failures)[number]) =>
    deviation?.event.id ?? run.trace.events.length + (element.outcome === undefined ? 1 : 0)
  const [first] = failures.sort((a, b) => getRank(a) - getRank(b))
  return first === undefined ? holds : failConvergence(run, first, deadline)
}

type Divergence = {
  element: ElementVerdict
  holders: string[]
  others: string[]
  deviation: SetDeviation | undefined
}

function failConvergence(run: Run, divergence: Divergence, deadline: number): Finding {
  const { element, holders, others, deviation } = divergence
  const { value, outcome, updates, changes } = element
  const label = formatValue(value)
  const { reason, detail } = describeOutcome(divergence)
  const wrongNodes = outcome === 'absent' ? holders : others
  const node = wrongNodes.find((id) => id === deviation?.node) ?? wrongNodes[0] ?? ''
  const lastChange = changes.findLast((change) => change.node === node)
  const [firstUpdate] = updates
  const when = changes.some(({ at }) => at > deadline) ? 'At or after' : 'At'
  const failure = {
    reason,
    message: `${when} the ${formatTime(deadline)} deadline, ${detail}`,
    at: deadline,
    value,
  }
  const faults = run.events('partition', 'heal').filter(({ at }) => at <= deadline)
  const context = [...faults.map(step.fault), ...describeUpdates(element)]
  if (outcome === undefined)
    return fail({
      ...failure,
      isUndecided: deviation === undefined || undefined,
      steps: [
        ...context,
        ...(deviation
          ? describeSetDeviation(run, element, deviation)
          : describeBothSides(run, divergence, deadline)),
      ],
    })
  const isUndelivered = !deviation && !lastChange && updates.every(({ kind }) => kind === 'add')
  if (isUndelivered && firstUpdate !== undefined)
    return fail({
      ...failure,
      steps: explainMissingValue(run, value, [node], firstUpdate.operation, deadline),
    })
  const state = outcome === 'absent' ? 'still had' : "didn't have"
  return fail({
    ...failure,
    steps: [
      ...context,
      ...(deviation
        ? describeSetDeviation(run, element, deviation)
        : explainState(run, divergence, node, deadline)),
      step.missing(deadline, `${node} ${state} ${label}.`, { node, value }),
    ],
  })
}

/** How one node on each side got its state. Reads don't show which adds a remove observed, so either may be right. */
function describeBothSides(run: Run, { element, holders, others }: Divergence, deadline: number): Step[] {
  // A node that changes after the deadline is on both sides.
  const changes = new Set(
    [holders, others].map(([first]) => element.changes.findLast(({ node }) => node === first)),
  )
  return [
    ...[...changes]
      .flatMap((change) => describeChange(run, change))
      .map((cited): Step => step.decisive(cited.kind === 'deliver' ? { ...cited, showsCode: true } : cited)),
    step.note(
      deadline,
      "The run doesn't show whether a remove observed every add, so either side may be wrong.",
    ),
  ]
}

/** How `node` came to differ from the model's outcome, although none of its changes was wrong when it happened. */
function explainState(run: Run, divergence: Divergence, node: string, deadline: number): Step[] {
  const { element } = divergence
  const change = element.changes.findLast((other) => other.node === node)
  const steps = describeChange(run, change)
  if (element.outcome !== 'absent') return steps
  const early = change && describeEarlyRemoval(run, element, change)
  return early
    ? [early, ...steps.map((cited, index) => (index === 0 ? step.cause(cited) : cited))]
    : [...steps, ...explainMissedRemoval(run, divergence, node, deadline)]
}

/** A message that overtook the element: a node sent it after handling the last remove, and it arrived before `stored`. */
function describeEarlyRemoval(
  run: Run,
  { value, updates }: ElementHistory,
  stored: ElementHistory['changes'][number],
): Step | undefined {
  const remove = updates.at(-1)
  if (remove?.kind !== 'remove') return undefined
  const early = run.messages({ from: remove.node, to: stored.node }).filter((message) => {
    const [delivery] = message.deliveries
    const isEarly = delivery !== undefined && delivery.id < (stored.cause ?? stored.id)
    return isEarly && message.event.id > remove.arrival.id && hasPayload(message) && !isLateReply(message)
  })
  const delivery = (early.find(({ event }) => containsValue(event.body, value)) ?? early[0])?.deliveries[0]
  const text = `${stored.node} heard from ${remove.node}, which had removed ${formatValue(value)}, before the element arrived.`
  return delivery && step.decisive(step.event(delivery, text, value))
}

function explainMissedRemoval(run: Run, divergence: Divergence, node: string, deadline: number) {
  const { element, others } = divergence
  const asPush =
    describeLastChance(run, divergence, node, deadline) ?? describeUnsentRemoval(run, element, node, deadline)
  const removals = element.changes.filter(
    (change) => change.kind === 'forget' && others.includes(change.node) && change.at <= deadline,
  )
  const since = removals.findLast((removal) => removal.node === asPush?.link?.from) ?? removals[0]
  const steps = asPush ? [asPush] : []
  return since
    ? explainByExchanges(
        run,
        { from: since.node, to: node, since, until: deadline, element: element.value },
        steps,
      )
    : steps
}

/** The last message that `node` got from a peer that had already dropped the element. It either lacked the removal, or was ignored. */
function describeLastChance(run: Run, { element, others }: Divergence, node: string, deadline: number) {
  const storedAt = element.changes.findLast((change) => change.node === node)?.at ?? 0
  const delivery = run.events('deliver').findLast((event) => {
    if (event.dest !== node || event.at <= storedAt || event.at > deadline || !others.includes(event.src))
      return false
    const removal = element.changes.findLast((change) => change.node === event.src)
    const message = run.messageOf(event)
    return removal !== undefined && removal.id < message.event.id && !isLateReply(message)
  })
  return (
    delivery &&
    step.cause(
      step.event(
        delivery,
        `${node} kept ${formatValue(element.value)} after hearing from ${delivery.src}, which had removed it.`,
        element.value,
      ),
    )
  )
}

/** Blames the node that handled a remove, if no chain of messages led from there to `node` by the deadline. */
function describeUnsentRemoval(run: Run, { value, updates }: ElementHistory, node: string, deadline: number) {
  const lastId = run.trace.events.findLastIndex(({ at }) => at <= deadline)
  const from = updates.findLast(
    ({ kind, arrival }) => kind === 'remove' && !getHappensBefore(run)(arrival, node, lastId),
  )?.node
  if (from === undefined) return undefined
  const text = `${from}'s removal of ${formatValue(value)} hadn't reached ${node}.`
  return step.cause(step.missing(deadline, text, { node: from, link: { from, to: node }, value }))
}

function describeOutcome({ element: { value, outcome }, holders, others }: Divergence) {
  const label = formatValue(value)
  switch (outcome) {
    case 'present':
      return {
        reason: 'add-lost',
        detail:
          `${label} was missing from ${formatList(others)}. ` +
          'It should be present, because at least one of its adds was never observed by a remove.',
      }
    case 'absent':
      return {
        reason: 'remove-lost',
        detail:
          `${label} was still on ${formatList(holders)}. ` +
          'It should be gone, because each of its adds was observed by a remove.',
      }
    case undefined:
      return {
        reason: 'replicas-diverged',
        detail: `the nodes hadn't converged: ${label} was on ${formatList(holders)}, but not on ${formatList(others)}.`,
      }
  }
}

const maxUpdateSteps = 8

function describeUpdates({ value, updates }: ElementHistory, beforeId = Number.POSITIVE_INFINITY): Step[] {
  return updates
    .filter(({ arrival }) => arrival.id < beforeId)
    .slice(-maxUpdateSteps)
    .map(({ kind, node, operation: { client, sent } }) =>
      step.event(sent.event, `${client} asked ${node} to ${kind} ${formatValue(value)}.`, value),
    )
}

/** The step in which a 2P-Set's element appeared on a node that had already removed it. */
export function explainReappearance(run: Run, { workload }: SetSpec, event: EventOf<'learn'>): Step[] {
  const { node, value } = event
  const element = findElementHistories(run, workload).find((history) => history.value === value)
  if (element === undefined) return []
  return describeSetDeviation(run, element, { node, event, expected: 'absent', reason: 'tombstone' })
}

function describeSetDeviation(run: Run, element: ElementHistory, deviation: SetDeviation): Step[] {
  const { node, expected, reason, add, event, update } = deviation
  const { value, updates } = element
  const trigger = update?.arrival ?? run.trace.events[event.cause ?? -1]
  const isPresent = expected === 'absent'
  // Programs design their own gossip, so only a client's request has a known meaning.
  const requests = updates.filter(({ arrival }) => arrival === trigger)
  const rows: StateRow[] = [
    {
      role: 'had',
      element: hadElement(element, node, trigger ?? { id: event.id - 1 }) ? 'present' : 'absent',
    },
    ...requests.map(({ kind }): StateRow => ({ role: 'received', element: kind })),
    {
      role: 'expected',
      element: expected,
      tag: add && { node: add.node, at: add.operation.invokedAt },
      reason,
    },
    { role: 'has', element: isPresent ? 'present' : 'absent' },
  ]
  const action = isTrigger(trigger)
    ? describeTrigger(run, trigger, value)
    : step.event(event, `${node} ${isPresent ? 'had' : "didn't have"} ${formatValue(value)}.`, value)
  return [step.cause({ ...action, comparison: { node, subject: value, rows } })]
}

function describeChange(run: Run, change: ElementHistory['changes'][number] | undefined): Step[] {
  if (change === undefined) return []
  const trigger = run.trace.events[change.cause ?? -1]
  return [...(isTrigger(trigger) ? [describeTrigger(run, trigger)] : []), step.stateChanged(change)]
}
