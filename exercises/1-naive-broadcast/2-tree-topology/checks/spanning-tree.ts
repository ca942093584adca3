import {
  describeMessageTypes,
  type Finding,
  Forest,
  fail,
  findValueForwards,
  formatNumber,
  formatType,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
  type Step,
  step,
  type ValueForward,
} from '#checks'
import { isClient, type Operation, type SentMessage, type Value, valueKey } from '#trace'

/** Allows n − 1 forwards per value, one per tree edge. Fewer is fine, because values can share a message. */
export function checkTreeBudget(run: Run, workload: SetWorkload): Finding {
  const treeEdges = run.trace.plan.nodes.length - 1
  const allForwards = findValueForwards(run, workload)
  const values = getWrittenValues(run, workload)
  for (const value of values) {
    const forwards = allForwards.filter(({ values }) => values.includes(value)).map(({ forward }) => forward)
    const excess = forwards[treeEdges]
    if (excess === undefined) continue
    const [write] = getWritesByValue(run, workload).get(valueKey(value)) ?? []
    return fail({
      reason: 'too-many-forwards',
      message: `Value ${formatValue(value)} took ${pluralize(forwards.length, 'forward')}, but a spanning tree needs only n − 1 = ${treeEdges}, one per edge.`,
      at: excess.event.at,
      value,
      expected: treeEdges,
      actual: forwards.length,
      steps: [
        ...(explainDuplicate(run, write, value, forwards) ?? [step.sent(excess, value)]),
        ...describeMessageTypes(forwards),
      ],
    })
  }
  const limit = values.size * treeEdges
  const excess = allForwards[limit]
  if (excess === undefined) return holds
  const empty = allForwards.filter(({ values }) => values.length === 0)
  return fail({
    reason: 'forwards-without-values',
    message: `${pluralize(values.size, 'value')} took ${pluralize(allForwards.length, 'forward')}, but the limit is ${formatNumber(limit)} (n − 1 per value). Every message that isn't a reply counts, including the ${formatNumber(empty.length)} that carried no value.`,
    at: excess.forward.event.at,
    expected: limit,
    actual: allForwards.length,
    steps: [step.sent((empty[0] ?? excess).forward)],
  })
}

/** Fails if the edges that carry forwards form a cycle. */
export function checkSingleTree(run: Run, workload: SetWorkload): Finding {
  const forest = new Forest()
  const firstForwardByEdge = new Map<string, ValueForward>()
  for (const edge of findValueForwards(run, workload)) {
    const { src, dest } = edge.forward.event
    if (!firstForwardByEdge.has(edgeKey(src, dest))) firstForwardByEdge.set(edgeKey(src, dest), edge)
    const path = forest.add(src, dest)
    if (path === undefined) continue
    const cycle = path.flatMap(
      (node, index) => firstForwardByEdge.get(edgeKey(node, path[index + 1] ?? src)) ?? [],
    )
    return fail({
      reason: 'edges-form-cycle',
      message: `Messages used the cycle ${[...path, src].join('–')}. They should all stay on the ${run.trace.plan.nodes.length - 1} edges of one spanning tree.`,
      steps: explainCycle(run, cycle),
    })
  }
  return holds
}

/** Blames an edge whose endpoints disagree about it, or else the last edge, which closed the cycle. */
function explainCycle(run: Run, cycle: ValueForward[]): Step[] {
  const oneWayEdge = cycle.findLast(({ forward }) => isOneWayEdge(run, forward))
  const culprit = oneWayEdge ?? cycle.at(-1)
  const edgesToShow = cycle.filter((edge, index) => edge === culprit || index >= cycle.length - 4)
  return edgesToShow.map((edge) => {
    const { src, dest } = edge.forward.event
    const sent = step.sent(edge.forward, edge.values[0])
    if (edge !== culprit) return sent
    const problem = oneWayEdge
      ? `${dest} never used this edge to forward to ${src}.`
      : 'This closed the cycle.'
    return step.cause({ ...sent, text: `${sent.text} ${problem}` })
  })
}

/** Whether the receiver never forwarded to the sender, even though it learned a value from another source. */
function isOneWayEdge({ trace, index }: Run, { event: { src, dest } }: SentMessage): boolean {
  if (index.serverMessages.some(({ event, isReply }) => !isReply && event.src === dest && event.dest === src))
    return false
  return [...index.replicaState.values()].some(({ learned }) => {
    const cause = trace.events[learned.get(dest)?.cause ?? -1]
    return cause?.kind === 'deliver' && cause.src !== src
  })
}

/** Describes the first forward to a node that had already been sent the value. */
function explainDuplicate(
  { trace }: Run,
  write: Operation | undefined,
  value: Value,
  forwards: SentMessage[],
): Step[] | undefined {
  const firstSends = new Map(write && [[write.node, write.sent]])
  for (const forward of forwards) {
    const { src, dest, cause, body } = forward.event
    const previous = firstSends.get(dest)
    if (previous === undefined) {
      firstSends.set(dest, forward)
      continue
    }
    const steps = [step.sent(previous, value)]
    const trigger = trace.events[cause ?? -1]
    if (trigger?.kind === 'deliver' && isClient(trigger.src) && trigger.src !== write?.client)
      steps.push(step.event(trigger, `${trigger.src} broadcast the same value to ${src}.`, value))
    return [
      ...steps,
      step.event(forward.event, `${src} sent ${dest} a second copy in ${formatType(body.type)}.`, value),
    ]
  }
  return undefined
}

function edgeKey(a: string, b: string): string {
  return [a, b].sort().join(' ')
}
