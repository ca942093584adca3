import { type Body, isClient, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, holds } from '../finding.ts'
import { formatTime, formatValue } from '../format.ts'
import type { Run } from '../run.ts'

/** What the requests of a task mean to the laws of merging. */
export type MergeLawsSpec = {
  /**
   * What an answered request made its replica take in, part by part, each as a text that stands for it wherever it
   * comes from: an `add` of 1 and a `merge` of [1, 2] have one part in common. None where it should have changed
   * nothing, and undefined for a request that is no update.
   */
  splitUpdate(request: Body, answer: Body): string[] | undefined
  /** The update in a few words, such as "merge [1,2]". */
  formatUpdate(request: Body, answer: Body): string
  /** What a replica shows, where that is not best said as a list of JSON. */
  formatState?(values: readonly Value[]): string
}

/** An update that a replica acknowledged, and what it showed from then on. */
type AppliedUpdate = { description: string; at: number; visibleValues: Value[] }

/** A replica at one moment. */
type MergeState = { node: string; steps: AppliedUpdate[]; visibleValues: Value[] }

/** Two states that should be the same, since the same went into both. */
export type MergeViolation = { first: MergeState; second: MergeState }

/**
 * Replicas that took in the same show the same, in whatever order, in whatever portions and however often it came.
 * For replicas that are cut off from each other all the time; every moment of each of them counts.
 */
export function checkMergeLaws(run: Run, laws: MergeLawsSpec): Finding {
  const { violation, compared } = findMergeViolation(run, laws)
  if (violation === undefined) return compared ? holds : { kind: 'idle', why: nothingToCompare }
  const { first, second } = violation
  const say = laws.formatState ?? ((values: readonly Value[]) => formatValue([...values]))
  return {
    kind: 'fails',
    at: Math.max(endOf(first), endOf(second)),
    message:
      first.node === second.node
        ? `${history(first, say, 'showed')}. ${laterHistory(first, second, say)}. Nothing new had come, and no other node was heard. ${describeViolatedLaw(violation)}`
        : `${history(first, say)}; ${history(second, say)}. The same went into both, and they were cut off from each other. ${describeViolatedLaw(violation)}`,
    chain:
      first.node === second.node ? stepsOf(second, say) : [...stepsOf(first, say), ...stepsOf(second, say)],
  }
}

/** Of the states that contradict each other the two that took least; `compared` when there were any to compare. */
export function findMergeViolation(
  run: Run,
  laws: MergeLawsSpec,
): { violation: MergeViolation | undefined; compared: boolean } {
  const groups = new Map<string, Map<string, MergeState>>()
  // Then others have a say in what a replica shows, too.
  if (run.index.serverMessages.some(({ deliveries }) => deliveries.length > 0))
    return { violation: undefined, compared: false }
  let compared = false
  for (const { parts, state } of statesOf(run, laws)) {
    const group = groups.get(parts)
    const shown = state.visibleValues.map(valueKey).sort().join()
    if (group === undefined) groups.set(parts, new Map([[shown, state]]))
    else {
      compared = true
      const known = group.get(shown)
      if (known === undefined || known.steps.length > state.steps.length) group.set(shown, state)
    }
  }
  const clashes = [...groups.values()].flatMap((group): MergeViolation[] => {
    const [one, other] = [...group.values()].sort((a, b) => a.steps.length - b.steps.length)
    return one === undefined || other === undefined ? [] : [{ first: one, second: other }]
  })
  const [clash] = clashes.sort((a, b) => weightOf(a) - weightOf(b))
  return { violation: clash, compared }
}

function weightOf({ first, second }: MergeViolation): number {
  return first.steps.length + second.steps.length
}

/** Which law the two break: the one that allows what alone differs between them. */
export function describeViolatedLaw({ first, second }: MergeViolation): string {
  const [a, b] = [first, second].map(({ steps }) => steps.map(({ description }) => description)) as [
    string[],
    string[],
  ]
  if (sorted(a) === sorted(b)) return commutative
  return sorted([...new Set(a)]) === sorted([...new Set(b)]) ? idempotent : associative
}

function sorted(texts: string[]): string {
  return JSON.stringify([...texts].sort())
}

/** What a replica knows of itself while the run is gone through. */
type Replica = {
  steps: AppliedUpdate[]
  parts: Set<string>
  shown: Map<string, Value>
  waiting: Set<Operation>
}

function statesOf(run: Run, laws: MergeLawsSpec): { parts: string; state: MergeState }[] {
  const { trace, index } = run
  const asked = new Map(index.operations.map((operation) => [operation.sent.event.message, operation]))
  const answered = new Map(index.operations.map((operation) => [operation.reply?.body, operation]))
  const replicas = new Map(
    trace.plan.nodes.map((node): [string, Replica] => [
      node,
      { steps: [], parts: new Set(), shown: new Map(), waiting: new Set() },
    ]),
  )
  const states: { parts: string; state: MergeState }[] = []
  for (const event of trace.events) {
    const replica = replicas.get(nodeOf(event) ?? '')
    if (event.kind === 'learn') replica?.shown.set(valueKey(event.value), event.value)
    else if (event.kind === 'forget') replica?.shown.delete(valueKey(event.value))
    else if (event.kind === 'crash') replicas.delete(event.node)
    else if (event.kind === 'deliver' && !isClient(event.dest)) {
      const operation = asked.get(event.message)
      if (operation !== undefined) replica?.waiting.add(operation)
    } else if (event.kind === 'deliver') {
      const operation = answered.get(index.sent[event.message]?.event.body)
      const state = operation && stateAfter(operation, replicas.get(operation.node), laws)
      if (state !== undefined) states.push(state)
    }
  }
  return states
}

function nodeOf(event: TraceEvent): string | undefined {
  if ('node' in event) return event.node
  return event.kind === 'deliver' ? event.dest : undefined
}

/** The replica's state now that a client has this answer; undefined where it is no update, or others are under way. */
function stateAfter(operation: Operation, replica: Replica | undefined, laws: MergeLawsSpec) {
  const { node, request, reply } = operation
  replica?.waiting.delete(operation)
  if (replica === undefined || reply === undefined) return undefined
  const parts = laws.splitUpdate(request, reply.body)
  if (parts === undefined) return undefined
  for (const part of parts) replica.parts.add(part)
  const shown = [...replica.shown.values()]
  replica.steps.push({
    description: laws.formatUpdate(request, reply.body),
    at: reply.at,
    visibleValues: shown,
  })
  if (replica.waiting.size > 0) return undefined
  return {
    parts: sorted([...replica.parts]),
    state: { node, steps: [...replica.steps], visibleValues: shown },
  }
}

function endOf({ steps }: MergeState): number {
  return steps.at(-1)?.at ?? 0
}

type Say = (values: readonly Value[]) => string

function history({ node, steps, visibleValues }: MergeState, say: Say, verb = 'shows'): string {
  return `${node} took ${steps.map(({ description }) => description).join(', then ')} and ${verb} ${say(visibleValues)}`
}

/** One replica, later: it took something once more. */
function laterHistory(one: MergeState, { steps, visibleValues }: MergeState, say: Say): string {
  const more = steps.slice(one.steps.length).map(({ description }) => description)
  return `Then it took ${more.join(', then ')} and showed ${say(visibleValues)}`
}

function stepsOf({ node, steps }: MergeState, say: Say): string[] {
  return steps.map(
    ({ description, at, visibleValues }) =>
      `${node} took ${description} at ${formatTime(at)} and showed ${say(visibleValues)} then.`,
  )
}

const commutative = 'The order must not matter: merging is commutative, and associative.'
const idempotent = 'How often it comes must not matter: merging is idempotent.'
const associative = 'In which portions it comes must not matter: merging takes in all that either side holds.'
const nothingToCompare =
  'Not judged: no two replicas that were cut off from each other acknowledged the same updates.'
