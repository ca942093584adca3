// Experiments for the failures that isolated reads can't undo. Go doesn't show its timers, so our reads can still postpone its
// gossip forever, as with `time.After` in a `select`. So they can in a node that notes the time of its last input.

import type { Run } from '../../rules/checks/run.ts'
import type { Check } from '../../rules/grader/grader.ts'
import { listReadRequests, type Plan, type PlannedOperation } from '../../simulator/trace/plan.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import { evaluateCheck, type FailedCheck, type FailingRun, isConvergenceRule } from './evaluate.ts'
import { checkFinalReads } from './final-reads.ts'
import { getPlanCaps } from './heavy-runs.ts'
import { isBeyondLuck } from './isolated-reads.ts'
import { type ProgramUnderTest, runAndCheck } from './run-and-check.ts'
import { removeObserver } from './unobserved-runs.ts'

/** Late enough that the node has finished starting. */
const writeAt = 200
/** Longer than any interval that meets a task's deadline. */
const watchMs = 5000
/** Go fires a timer up to 1 ms early or late. */
const timerErrorMs = 2

/** Higher than the number of any plan's clients. */
const firstExtraClient = 1_000_000

type Rerun = (plan: Plan) => Promise<Run>

/** If a limit stopped `original`, a rerun may be a runaway too. So it gets no higher caps, and `checks` may end it early. */
function createRerun(subject: ProgramUnderTest, original: Run, checks: Check[] = []): Rerun {
  const isStopped = original.trace.end.kind !== 'finished'
  const grader = { ...subject.grader, checks: isStopped ? checks : [] }
  const limited = { ...subject, grader, ...(isStopped && { caps: getPlanCaps(original.plan) }) }
  return async (plan) => (await runAndCheck(limited, plan)).run
}

/** Whether the failure goes away without the observer's reads, and not only because they draw from the nodes' RNGs. */
export async function isDisturbedByReads(subject: ProgramUnderTest, failure: FailedCheck): Promise<boolean> {
  const { check, failingRun } = failure
  const { observe, operations } = failingRun.run.plan
  const lateReads = planLateReads(failingRun)
  if (observe === undefined || (lateReads.length === 0 && needsObserver(failure))) return false
  const rerun = createRerun(subject, failingRun.run, [check])
  async function fails(plan: Plan): Promise<boolean> {
    const run = await rerun(plan)
    if (run.trace.end.kind !== 'finished') return true
    if (lateReads.length === 0) return evaluateCheck(check, run).kind !== 'holds'
    return run
      .requests()
      .filter(({ client }) => lateReads.some((read) => read.client === client))
      .some(({ reply }) => !containsValue(reply?.body[observe?.field ?? ''], failingRun.finding.value ?? ''))
  }
  const observed = { ...failingRun.run.plan, operations: [...operations, ...lateReads] }
  const unobserved = removeObserver(observed)
  if (await fails(unobserved)) return false
  if (await readsRestartTimer(failingRun.run.plan, subject.grader.writeType, rerun)) return true
  // Another check may hold only because an unobserved run has no replica state.
  if (!isConvergenceRule(check)) return false
  // If one read after each write is enough to break the node, any client could do that.
  const [body = { type: 'read' }] = listReadRequests(observe)
  const reads = operations
    .filter((operation) => operation.body.type === subject.grader.writeType)
    .map(({ at, node }, index) => ({ at: at + 1, client: `c${2 * firstExtraClient + index}`, node, body }))
  const readOnce = removeObserver({ ...observed, operations: [...observed.operations, ...reads] })
  return !(await fails(readOnce)) && isBeyondLuck(observed, unobserved, fails)
}

/** Go's reads have a wall clock of their own, which is within 1 ms of the node's. Whether that difference decides the failure. */
export async function dependsOnClockOfReads(
  subject: ProgramUnderTest,
  { check, failingRun: { run } }: FailedCheck,
): Promise<boolean> {
  if (subject.program.kind !== 'go' || run.plan.observe === undefined) return false
  for (const readSkewMs of [-1, 1]) {
    const skewed = await createRerun(subject, run, [check])({ ...run.plan, readSkewMs })
    if (skewed.trace.end.kind === 'finished' && evaluateCheck(check, skewed).kind === 'holds') return true
  }
  return false
}

/** If a set's value was only late, the last reads would have it. So clients read the nodes that lacked it, when it was due. */
function planLateReads({ run, finding: { value, at, nodes = [] } }: FailingRun): PlannedOperation[] {
  const { observe } = run.plan
  if (observe === undefined || 'keys' in observe || value === undefined) return []
  const isLate = (node: string) => (run.replicas.learned(value).get(node)?.at ?? 0) > at
  if (!nodes.every(isLate)) return []
  return nodes.map((node, index) => ({
    at,
    client: `c${firstExtraClient + index}`,
    node,
    body: observe.request,
  }))
}

/** Whether only the observer saw the failure. An unobserved run would then hide it, whatever its cause. */
function needsObserver({ check, failingRun: { run, finding } }: FailedCheck): boolean {
  if (isConvergenceRule(check)) return checkFinalReads(run).kind !== 'fails'
  const observations = ['learn', 'forget', 'repeat', 'restamp', 'unreadable']
  return finding.steps.some(({ kind }) => observations.includes(kind))
}

/**
 * Gives one write to a node whose peers are down. Then repeats that, with a read just before each kind of message is due.
 * A restarted timer sends its message later, and the later the read, the later the message.
 */
async function readsRestartTimer({ observe, ...plan }: Plan, writeType: string | undefined, rerun: Rerun) {
  const write = plan.operations.find(({ body }) => body.type === writeType)
  const node = write?.node ?? (plan.nodes[0] as string)
  const requests = [
    ...plan.operations.filter((operation) => operation.isSetup && operation.node === node),
    ...(write ? [write] : []),
  ].map(({ body }) => ({ at: writeAt, client: 'c1', node, body }))
  const alone: Plan = {
    ...plan,
    startSpreadMs: 0,
    faults: plan.nodes.flatMap((peer) => (peer === node ? [] : { kind: 'crash', node: peer, at: 0 })),
    operations: requests,
    polls: [],
    until: writeAt + watchMs,
  }
  const dueAt = findFirstSends(await rerun(alone))
  const [body] = observe ? listReadRequests(observe) : []
  if (dueAt.size === 0 || body === undefined) return false
  const readBefore = async (leadMs: number) => {
    const reads = [...dueAt.values()].map((at) => ({ at: at - leadMs, client: 'c2', node, body }))
    const operations = [...requests, ...reads]
    return findFirstSends(await rerun({ ...alone, operations, until: alone.until + watchMs }))
  }
  const afterEarlyRead = await readBefore(4 * timerErrorMs)
  const afterLateRead = await readBefore(timerErrorMs)
  return [...dueAt].some(([type, at]) => {
    const postponedTo = afterEarlyRead.get(type) ?? 0
    return postponedTo > at && (afterLateRead.get(type) ?? 0) > postponedTo + timerErrorMs
  })
}

/** When a timer first sent each type of message after the write. */
function findFirstSends({ index }: Run): Map<string, number> {
  const firstAt = new Map<string, number>()
  for (const { event } of index.serverMessages)
    if (event.at > writeAt + timerErrorMs && !firstAt.has(event.body.type))
      firstAt.set(event.body.type, event.at)
  return firstAt
}

/** Whether a run reached a limit on traffic only because of the observer's reads, as when a read sets a timer that sends. */
export async function isFloodedByReads(subject: ProgramUnderTest, stopped: Run): Promise<boolean> {
  const { plan, index, trace } = stopped
  if (plan.observe === undefined || trace.end.kind !== 'capped') return false
  const run = await createRerun(subject, stopped)(removeObserver(plan))
  return (
    run.trace.end.kind === 'finished' && run.index.serverMessages.length < index.serverMessages.length / 2
  )
}
