// If a node sends messages when it's read, our polls can cause a storm, or stand in for its missing retries. In a
// process's output, those messages look like a timer's, so it takes an experiment to tell them apart.

import { UserError } from '../../../common/user-error.ts'
import { evaluateRun, isRequiredFailure } from '../../../grading/evaluate/evaluate.ts'
import { Run } from '../../../rules/checks/run.ts'
import type { Grader } from '../../../rules/grader/grader.ts'
import { describeSendInRead } from '../../../simulator/protocol/forbidden-sends.ts'
import { type Body, isClient } from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import { listReadRequests, type Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { renumberEvents } from '../processes/renumber-events.ts'
import type { RunPlansInRealTime } from './confirm-failures.ts'

const intervalMs = 400
/** Reads come twice, so that one burst of retries can't pass for their effect. */
const readsFrom = [400, 1200]
const quietFrom = [0, 800, 1600]
const readsPerInterval = 20
/** In a larger cluster, one round of gossip could have as many messages as an interval has reads. */
const maxNodes = 10

/** Returns a run that shows a read's side effect, if any. It replaces the plans, which our reads would distort. */
export async function probeReads(
  grader: Grader,
  plans: Plan[],
  run: RunPlansInRealTime,
): Promise<Trace | undefined> {
  const [probe] = plans.flatMap((plan) => planReadProbe(grader, plan) ?? [])
  const [timed] = probe ? await run([probe]) : []
  return timed && findReadSideEffect(grader, timed.trace)
}

/** Gives a node one write, and then reads it on and off. The network drops everything, so no peer can prompt it. */
export function planReadProbe({ writeType }: Grader, plan: Plan): Plan | undefined {
  const { observe, nodes, operations } = plan
  if (observe === undefined || nodes.length === 1 || nodes.length > maxNodes) return undefined
  const writes = operations.filter(({ body }) => body.type === writeType).slice(0, 1)
  const node = writes[0]?.node ?? (nodes[0] as string)
  const body = listReadRequests(observe)[0] as Body
  const setup = [...operations.filter(({ isSetup }) => isSetup), ...writes]
  const reads = readsFrom.flatMap((at) =>
    Array.from({ length: readsPerInterval }, () => ({
      at,
      notAfter: at + intervalMs,
      client: 'c1',
      node,
      body,
    })),
  )
  return {
    ...plan,
    faults: [],
    loss: 1,
    operations: [...setup.map((operation) => ({ ...operation, at: 0, client: 'c1' })), ...reads],
    until: Math.max(...quietFrom) + intervalMs,
  }
}

/**
 * If the node's traffic followed the reads, returns the trace with the event that the simulator would have recorded.
 * Throws a UserError if the task's checks would blame anything else for that trace.
 */
export function findReadSideEffect(grader: Grader, trace: Trace): Trace | undefined {
  const read = trace.plan.operations.at(-1)
  if (read === undefined || trace.end.kind !== 'finished') return undefined
  const { node, body } = read
  const sends = trace.events.filter(
    (event) => event.kind === 'send' && event.src === node && !isClient(event.dest),
  )
  const listSends = (from: number) => sends.filter(({ at }) => at >= from && at < from + intervalMs)
  const background = Math.max(...quietFrom.map((from) => listSends(from).length))
  if (readsFrom.some((from) => listSends(from).length < 2 * background + readsPerInterval)) return undefined

  const { id, at, dest, body: sent } = readsFrom.flatMap(listSends)[0] as EventOf<'send'>
  const detail = `the "${body.type}" handler ${describeSendInRead(sent.type, dest, trace.plan)}`
  const event: TraceEvent = {
    kind: 'unreadable',
    id: trace.events.length,
    at,
    node,
    reason: 'side-effect',
    detail,
  }
  const marked = { ...trace, events: renumberEvents(trace.events.toSpliced(id + 1, 0, event)) }
  const failures = evaluateRun(grader, new Run(marked)).findings.filter(isRequiredFailure)
  const finding = failures[0]?.finding
  if (failures.length === 1 && finding?.kind === 'fails' && finding.reason === 'unreadable-state')
    return marked
  throw new UserError(
    'unobservable',
    `No verdict: on ${node}, ${detail}. Reply from memory, and send nothing else.`,
    3,
  )
}
