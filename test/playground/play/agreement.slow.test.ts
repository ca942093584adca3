// Plays generated actions on our solutions. The second source is what each node replies to a client's reads.
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { buildRunHistory } from '../../../lib/analysis/history/run-history.ts'
import { buildLiveNetworkView, type NetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { getAgreement } from '../../../lib/analysis/replicas/agreement.ts'
import { compareReplicas } from '../../../lib/analysis/replicas/compare.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { isFailedOutcome } from '../../../lib/playground/play/replay-plan.ts'
import { addOpeningWrite, listRequests, sendRequest } from '../../../lib/playground/play/requests.ts'
import { createPlaygroundPlan } from '../../../lib/playground/play/setup.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import type { Grader } from '../../../lib/rules/grader/grader.ts'
import { getNodeState } from '../../../lib/rules/scenarios/active-faults.ts'
import { advancePlan, applyAction, getUnusedClient } from '../../../lib/rules/scenarios/live-plan.ts'
import {
  type Body,
  getWritten,
  harnessClientId,
  isRecord,
  type Json,
} from '../../../lib/simulator/protocol/message.ts'
import { listReadRequests, type ObserverConfig, type Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { getTask } from './tasks.ts'

const plansPerTask = Number(process.env.PLAYGROUND_PLANS ?? 10)
const seed = Number(process.env.TEST_SEED ?? 1)
/** Longer than any task's deadline. */
const settleMs = 35_000
/** A replay ends this long after the last reads, which is past most deadlines even if a read counted as an update. */
const idleMs = 6000

const move = fc.record({
  kind: fc.constantFrom(
    ...([
      'write',
      'write',
      'repeat',
      'request',
      'edited',
      'edited',
      'skew',
      'partition',
      'heal',
      'crash',
      'restart',
      'pause',
      'loss',
    ] as const),
  ),
  node: fc.constantFrom('n1', 'n2', 'n3'),
  choice: fc.nat(59),
  waitMs: fc.constantFrom(0, 40, 150, 1000, 7000),
})
type Move = typeof move extends fc.Arbitrary<infer Value> ? Value : never

/** The opening write has the value 1, and the next has 2. */
function repeatValue(body: Body, choice: number) {
  const fields = ['value', 'element', 'message'].filter((field) => field in body)
  return Object.fromEntries(fields.map((field) => [field, 1 + (choice % 2)]))
}

/** Fills in values that repeat, and contexts and timestamps that no node issued. */
function editRequest(plan: Plan, body: Body, choice: number): Body {
  const writers = plan.operations.filter((operation) => operation.body.type === body.type)
  const clients = [...writers.map(({ client }) => client), getUnusedClient(plan.operations)]
  const value = 1 + (choice % 2)
  const edits = {
    ...repeatValue(body, choice),
    delta: choice - 30,
    mode: 'lww',
    context: { [clients[choice % clients.length] as string]: choice % 7 },
    entries: { x: { value, ts: 100 * (choice % 5), node: 'n2' } },
  }
  return { ...body, ...Object.fromEntries(Object.entries(edits).filter(([field]) => field in body)) }
}

function applyMove(grader: Grader, plan: Plan, { kind, node, choice }: Move): Plan {
  const requests = listRequests(grader, plan, node)
  const request = requests[choice % requests.length] as Body
  const state = getNodeState(plan, node, plan.until)
  switch (kind) {
    case 'write':
      return sendRequest(grader, plan, node, requests[0] as Body, { readsFirst: choice % 2 === 1 })
    case 'repeat':
      return sendRequest(grader, plan, node, {
        ...(requests[0] as Body),
        ...repeatValue(requests[0] as Body, choice),
      })
    case 'request':
      return sendRequest(grader, plan, node, request)
    case 'edited':
      return sendRequest(
        grader,
        plan,
        node,
        editRequest(plan, choice < 30 ? (requests[0] as Body) : request, choice),
      )
    case 'skew':
      return applyAction(plan, { kind: 'clock-step', node, stepMs: choice % 2 ? 60_000 : -5000 })
    case 'partition':
      return applyAction(plan, { kind, from: [node], isOneWay: choice % 3 === 0 })
    case 'heal':
      return applyAction(plan, { kind })
    case 'crash':
    case 'restart':
      return applyAction(plan, { kind: state === 'crashed' ? 'restart' : kind, node })
    case 'pause':
      if (state !== 'running') return plan
      return applyAction(advancePlan(applyAction(plan, { kind, node }), 100 * choice), {
        kind: 'resume',
        node,
      })
    case 'loss':
      return applyAction(plan, { kind, probability: (choice % 3) / 2 })
  }
}

/** Reads every running node in one instant, each read from a new client. */
function addReads(plan: Plan): Plan {
  const at = plan.until
  const firstClient = Number(getUnusedClient(plan.operations).slice(1))
  const reads = plan.nodes
    .filter((node) => getNodeState(plan, node, at) === 'running')
    .flatMap((node) => listReadRequests(plan.observe as ObserverConfig).map((body) => ({ at, node, body })))
    .map((read, index) => ({ ...read, client: `c${firstClient + index}` }))
  return advancePlan({ ...plan, operations: [...plan.operations, ...reads] }, 1)
}

/** Ignores the order of items and fields. */
function canonicalize(json: Json | undefined): string {
  if (Array.isArray(json)) return `[${json.map(canonicalize).sort()}]`
  if (!isRecord(json)) return String(JSON.stringify(json))
  return canonicalize(Object.entries(json).map(([name, value]) => `${name}:${canonicalize(value)}`))
}

function listDistinctReads(run: Run, at: number): string[] {
  const { field } = run.plan.observe as ObserverConfig
  const byNode = new Map<string, string>()
  for (const { node, reply } of run
    .requests()
    .filter(({ invokedAt, client }) => invokedAt === at && client !== harnessClientId))
    byNode.set(node, `${byNode.get(node) ?? ''} ${canonicalize(reply?.body[field])} ${reply?.body.ts}`)
  return [...new Set(byNode.values())]
}

/** The notices that call a write lost, although a read returned its value before any client wrote that again. */
function listFalseLosses(run: Run, network: NetworkView, times: number[]): string[] {
  return times.flatMap((at) =>
    compareReplicas(network, at).items.flatMap(({ notice = '', entries }) => {
      const [, text] = /^Lost write: (?:\w+ =|no running node has) (\d+)/.exec(notice) ?? []
      const lost = entries.find(({ record, value }) => String(record?.value ?? value) === text)
      if (lost === undefined) return []
      const rewrite = run.plan.operations.find(({ at: sentAt, body }) => {
        const { entries: merged, ...fields } = body
        const values = isRecord(merged)
          ? Object.values(merged).map((entry) => isRecord(entry) && entry.value)
          : [getWritten(fields), fields.elements, fields.add_set].flat()
        return sentAt > at && values.includes(Number(text))
      })
      const isReturned = run
        .events('learn')
        .some((event) => event.value === lost.value && at < event.at && event.at < (rewrite?.at ?? Infinity))
      return isReturned ? `at ${at} ms: ${notice}` : []
    }),
  )
}

/** 4.3's rules exclude two values with the same timestamp and writer, and 4.4's a context that no read returned. */
const hasForgedVersion = (moves: Move[], plan: Plan) =>
  moves.some(({ kind }) => kind === 'edited') &&
  plan.operations.some(({ body }) => 'entries' in body || 'context' in body)

const toMove = (kind: Move['kind'], node: Move['node'], waitMs: Move['waitMs']) => ({
  kind,
  node,
  choice: 0,
  waitMs,
})

/** Plans that once got a false statement, each with the time from its last move to its last reads. */
const knownPlans: Record<string, [Move[], number][]> = {
  // The first move switches only n3 to lww mode.
  '4.4': [
    [
      [
        { ...toMove('edited', 'n3', 0), choice: 34 },
        ...(['n3', 'n1', 'n1', 'n2'] as const).map((node) => toMove('write', node, 0)),
        toMove('restart', 'n1', 0),
      ],
      1000,
    ],
  ],
  '3.2': [[[toMove('write', 'n1', 1000), toMove('restart', 'n3', 1000), toMove('write', 'n1', 0)], 7000]],
  '4.3': [
    [
      [
        toMove('heal', 'n1', 1000),
        toMove('write', 'n1', 1000),
        toMove('repeat', 'n2', 40),
        toMove('crash', 'n2', 0),
      ],
      7000,
    ],
  ],
}

it.each(['1.5', '2.3', '3.2', '3.4', '4.1', '4.2', '4.3', '4.4', '4.5', '5.1', '5.3', '5.5', '5.6'])(
  'says of %s only what its reads show, in the playground and in a replay',
  async (number) => {
    const { grader, replay } = getTask(number)
    let settledPlans = 0
    async function check(moves: Move[], endMs: number) {
      let plan = addOpeningWrite(grader, createPlaygroundPlan(grader, { nodes: 3, seed: 1 }))
      const readTimes: number[] = []
      function readAfter(ms: number) {
        readTimes.push(plan.until + ms)
        plan = addReads(advancePlan(plan, ms))
      }
      for (const next of moves) {
        plan = applyMove(grader, plan, next)
        readAfter(next.waitMs)
      }
      plan = applyAction(applyAction(plan, { kind: 'heal' }), { kind: 'loss', probability: 0 })
      readAfter(endMs)
      const result = await replay(advancePlan(plan, idleMs))
      const run = new Run(result.featuredRun as Trace)
      expect(run.trace.end.kind).toBe('finished')
      const network = buildLiveNetworkView(run.trace)
      // A read comes before the other events of its instant, and a screen after them.
      const changeTimes = run.events('learn', 'forget', 'restamp').map(({ at }) => at)
      for (const at of readTimes.filter((time) => !changeTimes.includes(time)))
        expect(getAgreement(network, at).kind, `at ${at} ms`).toBe(
          listDistinctReads(run, at).length > 1 ? 'differ' : 'agree',
        )

      const end = readTimes.at(-1) as number
      const distinctReads = listDistinctReads(run, end).length
      // Our solutions converge wherever their tasks require it.
      if (distinctReads <= 1 || !hasForgedVersion(moves, plan))
        expect(isFailedOutcome(result.outcome), result.outcome.kind).toBe(false)
      const crashTimes = run.events('crash').map(({ at }) => at)
      expect(
        listFalseLosses(run, network, [...new Set([...readTimes, ...changeTimes, ...crashTimes])]),
      ).toEqual([])

      if (distinctReads !== 1 || endMs < settleMs) return
      settledPlans++
      const { marks, rows } = buildTableFrame(network, end)
      expect(marks).toEqual([])
      expect(rows.flatMap(({ cells }) => cells).filter(({ state }) => state === 'stale')).toEqual([])
      expect(buildRunHistory(network, { until: end }).rows.filter(({ violation }) => violation)).toEqual([])
      // The Node tab lists these as behind.
      const behind = compareReplicas(network, end).items.filter(
        ({ expected, replicas }) => expected !== '' && replicas.some(({ isExpected }) => !isExpected),
      )
      expect(behind.map(({ label }) => label)).toEqual([])
    }
    const moves = fc.array(move, { minLength: 4, maxLength: 16, size: 'max' })
    const endTimes = fc.constantFrom(settleMs, settleMs, settleMs, 1000, 6000)
    await fc.assert(fc.property(moves, endTimes, check), {
      examples: knownPlans[number] ?? [],
      numRuns: plansPerTask,
      seed: seed + 1000 * Number(number),
    })
    expect(settledPlans).toBeGreaterThan(0)
  },
)
