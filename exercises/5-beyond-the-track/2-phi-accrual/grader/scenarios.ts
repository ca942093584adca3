import { fail, format, type Problem, step } from '#checks'
import {
  basicRuns,
  definePlans,
  type FaultModel,
  generatedScenario,
  type LimitRuns,
  nodeIds,
  partition,
  partitionBetween,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  replaceShapes,
  type Scenario,
} from '#scenarios'
import type { Contract, Fault } from '#trace'
import { findSuspicions, membership } from '../../1-swim/grader/checks.ts'
import { plan as planSwim } from '../../1-swim/grader/scenarios.ts'

export const contract: Contract = { suspicion: { threshold: 'number', 'model?': 'string' } }
export const replySchemas: ReplySchemas = {
  suspicion: { type: 'suspicion_ok', fields: { phi: 'object', suspects: 'strings' } },
}
export const thresholds = [1, 3, 8]

const latency = { kind: 'uniform', min: 10, max: 50 } as const
const plan = definePlans({ contract, latency })

/** Polls every node, cycling through the thresholds in `lines`. Small clusters are polled more often for a smoother chart. */
export function planPolls(
  size: number,
  until: number,
  faults: Fault[] = [],
  model?: string,
  lines = thresholds,
) {
  const rounds = lines.map((threshold) => [{ type: 'suspicion', threshold, ...(model && { model }) }])
  const polls = [{ from: 250, everyMs: size <= 3 ? 700 : 2500, rounds }]
  return plan({ nodes: nodeIds(size), polls, faults, until, chart: { kind: 'levels', field: 'phi', lines } })
}

function drawClockJump(rng: Rng, nodes: string[], from: number, to: number): Fault {
  return { kind: 'clock-step', node: pickRandom(rng, nodes), at: randInt(rng, from, to), stepMs: 60_000 }
}

const faultModel: FaultModel = {
  nodes: { min: 2, max: 25 },
  latency,
  startMs: { min: 4000, max: 14_000 },
  maxPhases: 3,
  // A node stays up for 2 s between crashes, so a generation may count whole seconds.
  gapMs: { min: 2000, max: 12_000 },
  partitions: { durationMs: { min: 1000, max: 60_000 }, oneWay: true },
  loss: 0.4,
  clockStepMs: { min: 1000, max: 120_000 },
}

/** The settling time at the end of a run: enough for a restarted node's peers to record five gaps. */
const settleMs = 20_000

const drawThresholds = (rng: Rng) =>
  [
    [0.25, 0.5, 1],
    [2, 2.5, 3],
    [8, 10, 12],
  ].map((choices) => pickRandom(rng, choices))

export const scenarios: Scenario[] = [
  {
    name: 'restart',
    title: 'Two nodes with 30% message loss; one crashes for 25 s.',
    plan(rng) {
      // The window of 20 gaps overflows both before the crash and after the restart. Loss makes the gaps differ.
      const at = 40_000 + randInt(rng, 0, 3000)
      const node = pickRandom(rng, nodeIds(2))
      return {
        ...planPolls(2, at + 70_000, [{ kind: 'crash', node, at, restartAt: at + 25_000 }]),
        loss: 0.3,
      }
    },
  },
  {
    name: 'relayed',
    title: 'Three nodes; n3, whose heartbeats reach n2 only through n1, crashes permanently.',
    plan: (rng) =>
      planPolls(3, 90_000, [
        { kind: 'crash', node: 'n3', at: randInt(rng, 36_000, 40_000) },
        partition('n2-n3', 0, 90_000, partitionBetween(['n2'], ['n3'])),
      ]),
  },
  {
    name: 'clock-jump',
    title: "Four nodes; one node's clock jumps ahead by a minute.",
    plan: (rng) => planPolls(4, 35_000, [drawClockJump(rng, nodeIds(4), 20_000, 25_000)]),
  },
  { name: 'fault-free', title: 'Eight nodes, no faults.', plan: () => planPolls(8, 60_000) },
  {
    name: 'normal-model',
    title: 'Three nodes using the normal model; one crashes.',
    plan: (rng) =>
      planPolls(3, 40_000, [{ kind: 'crash', node: 'n3', at: randInt(rng, 24_000, 27_000) }], 'normal'),
  },
  generatedScenario({
    faultModel: { ...faultModel, crashes: { maxCount: 3, downMs: { min: 200, max: 30_000 } } },
    workload: (rng, { nodes, endsAt }) =>
      planPolls(nodes.length, endsAt + settleMs, [], undefined, drawThresholds(rng)),
  }),
  generatedScenario({
    name: 'generated-normal-model',
    runs: replaceShapes(basicRuns, { large: 'largest' }),
    faultModel,
    workload: (_, { nodes, endsAt }) => planPolls(nodes.length, endsAt + settleMs, [], 'normal'),
  }),
  {
    name: 'several-clients',
    title: 'Two nodes; several clients ask n1 for φ, and their requests have the same msg_id.',
    plan() {
      const body = { type: 'suspicion', threshold: 8 }
      const requests = [3000, 10_300, 11_600].map((at) => ({ at, node: 'n1', body }))
      return { ...planPolls(2, 12_000), operations: plan({ requests }).operations }
    },
  },
]

/** Two nodes, with loss so that their gaps differ. Polls are rare until the last `settleMs`. */
function planLongRun(until: number, faults: Fault[] = []) {
  const draft = planPolls(2, until, faults)
  const polls = (draft.polls ?? []).flatMap((poll) => [
    { ...poll, from: settleMs / 2 + 100, everyMs: settleMs },
    { ...poll, from: Math.max(0, until - settleMs) + poll.from },
  ])
  return { ...draft, polls, loss: 0.2 }
}

/**
 * The nodes record gaps before and after the outage. README.md keeps it below 745 gaps, where a φ that is computed from its
 * definition, −log₁₀ e^(−t/m), becomes infinite.
 */
function planOutage(seconds: number, createFaults: (from: number, to: number) => Fault[]) {
  const to = settleMs + 1000 * seconds
  return planLongRun(to + settleMs, createFaults(settleMs, to))
}

const twoYearsMs = 2 * 365 * 24 * 3_600_000

export const limitRuns: LimitRuns = {
  uptime: { judgedAs: 'clock-jump', plan: (seconds) => planLongRun(1000 * seconds) },
  partition: {
    judgedAs: 'generated',
    plan: (seconds) =>
      planOutage(seconds, (from, to) => [partition('n1-n2', from, to, partitionBetween(['n1'], ['n2']))]),
  },
  downtime: {
    judgedAs: 'generated',
    plan: (seconds) =>
      planOutage(seconds, (at, restartAt) => [
        // The next generation is then far ahead of the last, as if the node had been down for years.
        { kind: 'clock-step', node: 'n2', at: at - 1, stepMs: twoYearsMs },
        { kind: 'crash', node: 'n2', at, restartAt },
      ]),
  },
}

const slowLatencyMs = 700

export const problem: Problem = {
  task: '5.1',
  replicas: membership,
  name: 'Trusts healthy nodes on a slow network',
  plan: () => planSwim({ nodes: nodeIds(3), latency: { kind: 'constant', ms: slowLatencyMs }, readAt: 6000 }),
  *evaluate(run) {
    const suspected = new Set(findSuspicions(run).map(({ member }) => member))
    for (const { observer, member, event, at } of findSuspicions(run)) {
      const ping = run.messages({ from: observer, to: member }).find(({ event }) => event.at < at)
      yield fail({
        reason: 'healthy-member-suspected',
        message:
          `No node crashed and no message was lost, but with ${format.time(slowLatencyMs)} of latency, ` +
          `${suspected.size} of ${run.nodes.length} nodes were suspected.`,
        value: member,
        steps: [
          ping && step.sent(ping),
          step.event(event, `${observer} stopped waiting, and suspected ${member}.`),
        ],
      })
    }
  },
}
