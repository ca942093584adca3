import {
  countEdges,
  describeMessageTypes,
  type Finding,
  fail,
  findTriggeringSender,
  formatNumber,
  formatValue,
  getWrittenValues,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
  type Step,
  step,
} from '#checks'
import { containsValue, isClient, isForward, type SentMessage, type Value, valueKey } from '#trace'

/** A value may cross each of the E edges once in each direction, for at most 2E forwards. */
export function checkFloodBudget(run: Run, workload: SetWorkload): Finding {
  const edges = countEdges(run.trace.plan)
  return checkBudget(run, workload, () => 2 * edges, `2E for ${pluralize(edges, 'edge')}`)
}

/** If nodes skip the sender, flooding takes 2E − (n − k) forwards, where k nodes got the value from a client. */
export function checkNoEchoBudget(run: Run, workload: SetWorkload): Finding {
  const edges = countEdges(run.trace.plan)
  const { length: nodes } = run.trace.plan.nodes
  const budget = (value: Value) => 2 * edges - (nodes - countOrigins(run, value))
  const formula = `2E − (n − 1) for ${pluralize(edges, 'edge')} and ${pluralize(nodes, 'node')}`
  return checkBudget(run, workload, budget, formula)
}

/** Applies the budget per value if every forward carries exactly one value, and to the total otherwise. */
function checkBudget(
  run: Run,
  workload: SetWorkload,
  budget: (value: Value) => number,
  formula: string,
): Finding {
  const values = [...getWrittenValues(run, workload)]
  if (values.length === 0) return holds
  const allForwards = run.index.serverMessages.filter(isForward)
  if (allForwards.length === 0)
    return { kind: 'skipped', skipReason: 'Not checked: the nodes exchanged no messages.' }
  const payloads = allForwards.map(({ event }) => values.filter((value) => containsValue(event.body, value)))
  const totalBudget = values.reduce((sum: number, value) => sum + budget(value), 0)
  const groups = payloads.every(({ length }) => length === 1)
    ? values.map((value) => ({
        value,
        forwards: allForwards.filter((_, index) => payloads[index]?.[0] === value),
      }))
    : [{ value: undefined, forwards: allForwards }]
  for (const { value, forwards } of groups) {
    const limit = value === undefined ? totalBudget : budget(value)
    const excess = forwards[limit]
    if (excess === undefined) continue
    const subject = value === undefined ? pluralize(values.length, 'value') : `Value ${formatValue(value)}`
    return fail({
      reason: 'too-many-forwards',
      message: `${subject} took ${pluralize(forwards.length, 'forward')}, but the limit is ${formatNumber(limit)} (per value, ${formula}).`,
      at: excess.event.at,
      value,
      expected: limit,
      actual: forwards.length,
      steps: [
        ...(explainRedundantForward(forwards, value) ?? [step.sent(excess, value)]),
        ...describeMessageTypes(forwards),
      ],
    })
  }
  return holds
}

/** Describes the first forward that repeats an earlier one or goes straight back to its sender. */
function explainRedundantForward(forwards: SentMessage[], value: Value | undefined): Step[] | undefined {
  const seen = new Map<string, SentMessage>()
  for (const forward of forwards) {
    const { src, dest, body, cause } = forward.event
    const payload = JSON.stringify({ ...body, msg_id: undefined })
    const previous = seen.get(`${src}>${dest} ${payload}`)
    if (previous !== undefined)
      return [
        step.sent(previous, value),
        step.event(forward.event, `${src} sent it to ${dest} again.`, value),
      ]
    const incoming = seen.get(`${dest}>${src} ${payload}`)
    if (incoming?.deliveries[0] && incoming.deliveries[0].id === cause)
      return [
        step.received(incoming, value),
        step.event(forward.event, `${src} sent it back to ${dest}.`, value),
      ]
    seen.set(`${src}>${dest} ${payload}`, forward)
  }
  return undefined
}

/** Counts the nodes that learned a value directly from a client. */
function countOrigins(run: Run, value: Value): number {
  const learnEvents = [...(run.index.replicaState.get(valueKey(value))?.learned.values() ?? [])]
  return Math.max(1, learnEvents.filter((event) => isClient(findTriggeringSender(run, event) ?? '')).length)
}
