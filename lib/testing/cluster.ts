import { limitAsync } from 'es-toolkit/promise'
import { formatValue } from '../common/format.ts'
import { UserError } from '../common/user-error.ts'
import { advanceWithTraffic, sendRequest } from '../playground/play/requests.ts'
import { describeExitContext } from '../report/exit-context.ts'
import { getExitReason } from '../report/exit-reason.ts'
import {
  advancePlan,
  applyAction,
  defaultRequestTimeoutMs,
  type LiveAction,
  requireNumber,
} from '../rules/scenarios/live-plan.ts'
import { bundleProgram } from '../runtime/kinds/bundle.ts'
import type { Bundle } from '../runtime/program/bundle.ts'
import { type Body, withoutIds } from '../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../simulator/trace/event.ts'
import { observesReplicas, type Plan, type PlannedOperation } from '../simulator/trace/plan.ts'
import type { ValueReplicas } from '../simulator/trace/replica-state.ts'
import { toPublicTime } from '../simulator/trace/start-times.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import { indexTrace } from '../simulator/trace/trace-index.ts'
import type * as api from './api.ts'
import { checkArguments, withArgumentChecks } from './arguments.ts'
import { describeDroppedLogs, findLimitError, requireProgramFits } from './limits.ts'
import { copyRequest, loadInitialPlan, resolveProgram, toLatency } from './options.ts'
import { runPlan } from './shared-sandbox.ts'

type RequestAction = LiveAction & { kind: 'request' }

const maxTrafficMs = 3_600_000

/** Runs are deterministic, so the cluster owns no process: each call extends a plan, and `runPlan` produces its trace. */
export const createCluster: typeof api.createCluster = async (options) => {
  checkArguments('createCluster', [options])
  const file = resolveProgram(options.file)
  const { plan: initialPlan, grader } = await loadInitialPlan(options)
  let plan = initialPlan
  const bundle = await buildProgram(file)
  requireProgramFits(bundle, plan)
  let trace: Trace
  let publicEvents: TraceEvent[] | undefined
  let hasWarned = false
  // Runs tasks in call order. Unlike a chain of `then` calls, it keeps the calling test in async stack traces.
  const enqueue = limitAsync(<T>(task: () => Promise<T>): Promise<T> => task(), 1)

  async function commit(next: Plan): Promise<void> {
    trace = await runPlan(bundle, next)
    plan = next
    publicEvents = undefined
    throwIfFailed(trace, file)
  }

  /** Warns at most once, and only a test that reads the trace. */
  function warnOfDroppedLogs(): void {
    if (hasWarned) return
    const warning = describeDroppedLogs(trace)
    hasWarned = warning !== undefined
    if (warning !== undefined) process.emitWarning(warning, { code: 'logs-dropped' })
  }

  const act = (action: LiveAction) => enqueue(() => commit(applyAction(plan, action)))

  async function request(action: RequestAction): Promise<Body> {
    await commit(applyAction(plan, action))
    const { timeoutMs } = action
    const operation = plan.operations.at(-1) as PlannedOperation
    const deadline = operation.at + timeoutMs
    // Reply times aren't known in advance, so look ahead, and then keep the run only up to the reply.
    if (findReply(trace.events, operation, deadline) === undefined) {
      const future = await runPlan(bundle, advancePlan(plan, timeoutMs))
      const endedAt = findReply(future.events, operation, deadline)?.at ?? deadline
      await commit(advancePlan(plan, Math.floor(endedAt) + 1 - plan.until))
    }
    const reply = findReply(trace.events, operation, deadline)?.body
    return requireSuccess(reply, action)
  }

  const methods = withArgumentChecks({
    async advance(ms, traffic) {
      if (traffic === undefined) return await enqueue(() => commit(advancePlan(plan, ms)))
      if (grader === undefined) throw createNoTaskError('Steady traffic needs a task')
      const { requestsPerSecond } = traffic
      // Unlike advancePlan, advanceWithTraffic accepts any duration.
      requireNumber('The duration', ms, 0, maxTrafficMs)
      await enqueue(() => commit(advanceWithTraffic(grader, plan, ms, requestsPerSecond)))
    },
    async request(node, body, { timeoutMs = defaultRequestTimeoutMs } = {}) {
      const action = { kind: 'request', node, body: copyRequest(body), timeoutMs } as const
      return await enqueue(() => request(action))
    },
    async send(node, request) {
      const body = copyRequest(request)
      if (grader === undefined) await act({ kind: 'request', node, body, timeoutMs: defaultRequestTimeoutMs })
      else await enqueue(() => commit(sendRequest(grader, plan, node, body)))
    },
    partition: (from, to, { name } = {}) => act({ kind: 'partition', from, to, ...(name && { name }) }),
    partitionOneWay: (from, to, { name } = {}) =>
      act({ kind: 'partition', from, to, isOneWay: true, ...(name && { name }) }),
    heal: (name) => act({ kind: 'heal', ...(name && { name }) }),
    setLatency: (latencyMs) => act({ kind: 'latency', latency: toLatency(latencyMs) }),
    dropMessage: (message) => act({ kind: 'drop-message', message }),
    duplicateMessage: (message) => act({ kind: 'duplicate-message', message }),
    setLoss: (probability) => act({ kind: 'loss', probability }),
    crash: (node) => act({ kind: 'crash', node }),
    restart: (node) => act({ kind: 'restart', node }),
    pause: (node) => act({ kind: 'pause', node }),
    resume: (node) => act({ kind: 'resume', node }),
    stepClock: (node, stepMs) => act({ kind: 'clock-step', node, stepMs }),
  })

  await commit(plan)
  return {
    nodes: [...plan.nodes],
    get now() {
      return plan.until
    },
    get trace() {
      if (publicEvents === undefined) warnOfDroppedLogs()
      publicEvents ??= trace.events.map(toPublicEvent)
      return publicEvents
    },
    get replicas() {
      return readReplicas(trace)
    },
    ...methods,
  }
}

function toPublicEvent(event: TraceEvent): TraceEvent {
  const at = toPublicTime(event.at)
  return at === event.at ? event : { ...event, at }
}

async function buildProgram(file: string): Promise<Bundle> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'built') return bundled.bundle
  const { message, frame } = bundled.error
  throw new UserError('build-error', frame === undefined ? message : `${message}\n\n${frame}`)
}

function throwIfFailed(trace: Trace, file: string): void {
  const limitError = findLimitError(trace)
  if (limitError !== undefined) throw limitError
  const reason = getExitReason(trace.end, file)
  if (reason === undefined) return
  throw new UserError(reason.verdict, [reason.fatalError, ...describeExitContext(trace)].join(' '))
}

function readReplicas(trace: Trace): api.Cluster['replicas'] {
  if (!observesReplicas(trace.plan)) throw createNoTaskError('`replicas` needs a task with replicated state')
  const unreadable = trace.events.find((event) => event.kind === 'unreadable')
  if (unreadable !== undefined)
    throw new UserError(
      'unreadable-state',
      `Can't read the state of ${unreadable.node}: ${unreadable.detail}.`,
    )
  return getReplicaStates(trace)
}

/** Each live node's observed state at the end of the run. Equal states list their values in the same order. */
function getReplicaStates(trace: Trace): api.Cluster['replicas'] {
  const { liveNodes, replicaState } = indexTrace(trace)
  const values = [...replicaState.values()]
  const holds = (node: string, { holders, record }: ValueReplicas) =>
    // A membership list need not include the node itself, so only the other nodes' entries for it count.
    trace.plan.chart?.kind === 'members' && record?.node === node
      ? [...holders].some((holder) => holder !== node)
      : holders.has(node)
  const getState = (node: string) =>
    values.filter((replicas) => holds(node, replicas)).map(({ value }) => value)
  return Object.fromEntries(
    trace.plan.nodes.filter((node) => liveNodes.has(node)).map((node) => [node, getState(node)]),
  )
}

function createNoTaskError(detail: string): UserError {
  return new UserError('no-task', `${detail}, as in createCluster({ file, task: '1.5' }).`)
}

function findReply(events: TraceEvent[], { client, node }: PlannedOperation, deadline: number) {
  return events.find(
    (event): event is EventOf<'send'> =>
      event.kind === 'send' &&
      event.src === node &&
      event.dest === client &&
      event.body.in_reply_to !== undefined &&
      event.at < deadline,
  )
}

function requireSuccess(reply: Body | undefined, { node, body, timeoutMs }: RequestAction): Body {
  if (reply === undefined)
    throw createRequestError(0, `${node} didn't reply to ${formatValue(body)} within ${timeoutMs} ms.`)
  if (reply.type === 'error')
    throw createRequestError(
      reply.code,
      `${node} replied to ${formatValue(body)} with error ${reply.code}${reply.text ? `: ${reply.text}` : '.'}`,
    )
  return withoutIds(reply)
}

function createRequestError(code: unknown, message: string): Error {
  return Object.assign(new Error(message), { code })
}
