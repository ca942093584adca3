import { isDeepStrictEqual } from 'node:util'
import type { Challenge, MoveKind } from '../../rules/grader/challenge.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { getActiveFaults } from '../../rules/scenarios/active-faults.ts'
import { advancePlan, applyAction, type LiveAction } from '../../rules/scenarios/live-plan.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { Fault, Plan } from '../../simulator/trace/plan.ts'
import { listActions } from '../play/actions.ts'
import { createDefaultRequest } from '../play/request-defaults.ts'
import { createSetupRequests, createTaskPlan, shortenTimestamps } from '../play/setup.ts'

/** Twice the deadline of most tasks. */
const defaultRecoveryMs = 10_000
/** Lets a program build its overlay, so that its startup messages don't distract from the learner's. */
const startupMs = 2000
/** As in graded runs. The playground's slower network would trigger a correct program's timeouts. */
const latencyMs = 20

export const getRecoveryMs = ({ recoveryMs = defaultRecoveryMs }: Challenge) => recoveryMs

const getScenarioName = ({ slug }: Challenge) => `challenge-${slug}`

/** The challenge in which a saved plan was made, if any. */
export function findChallengeOfPlan({ challenges = [] }: Grader, { scenario }: Plan): Challenge | undefined {
  return challenges.find((challenge) => getScenarioName(challenge) === scenario)
}

/** The cluster before the first action. The seed is fixed, so the same moves always have the same result. */
export function createChallengePlan(grader: Grader, challenge: Challenge): Plan {
  const { cluster, setup = [] } = challenge
  const shape =
    typeof cluster === 'number'
      ? { count: cluster, topology: undefined }
      : { count: Object.keys(cluster).length, topology: cluster }
  // In lockstep, the learner can predict each round. Saved attacks depend on those times too.
  const { startSpreadMs: _, ...plan } = createTaskPlan(grader, { ...shape, seed: 1 })
  return {
    ...shortenTimestamps(plan),
    scenario: getScenarioName(challenge),
    operations: [...plan.operations, ...createSetupRequests(plan.nodes, setup)],
    latency: { kind: 'constant', ms: latencyMs },
    until: startupMs,
  }
}

/** Fills in the fields that one of the challenge's requests leaves out, for sending it at the end of the plan. */
export function completeRequest(grader: Grader, plan: Plan, node: string, request: Body): Body {
  return { ...createDefaultRequest(grader, plan, { type: request.type, node }), ...request }
}

export const countMoves = ({ faults }: Plan) => faults.length

const listMoves = (challenge: Challenge, { faults }: Plan) =>
  faults.flatMap((fault) => classifyFault(challenge, fault) ?? [])

/** The kinds of fault that the plan hasn't used up. */
export function listMovesLeft(challenge: Challenge, plan: Plan): MoveKind[] {
  const used = listMoves(challenge, plan)
  const limits = Object.entries(challenge.faults) as [MoveKind, number][]
  return limits
    .filter(([move, limit]) => used.filter((other) => other === move).length < limit)
    .map(([move]) => move)
}

export type BrokenRule =
  | { kind: 'too-many'; move: MoveKind; limit: number }
  | { kind: 'forbidden-fault' | 'forbidden-request' | 'changed-cluster' }

/** A plan file can be edited, so this checks everything, and not only what the playground could get wrong. */
export function findBrokenRule(grader: Grader, challenge: Challenge, plan: Plan): BrokenRule | undefined {
  const counts = new Map<MoveKind, number>()
  for (const fault of plan.faults) {
    const move = classifyFault(challenge, fault)
    const limit = move && challenge.faults[move]
    if (!move || !limit) return { kind: 'forbidden-fault' }
    const count = (counts.get(move) ?? 0) + 1
    if (count > limit) return { kind: 'too-many', move, limit }
    counts.set(move, count)
  }
  const isOffered = (body: Body) =>
    challenge.requests.some((request) => isDeepStrictEqual({ ...body, ...request }, body))
  if (plan.operations.some(({ isSetup, body, copies }) => !isSetup && (copies || !isOffered(body))))
    return { kind: 'forbidden-request' }
  const describeCluster = ({ faults: _faults, until: _until, operations, polls = [], ...cluster }: Plan) => ({
    ...cluster,
    polls,
    setup: operations.filter(({ isSetup }) => isSetup),
  })
  const expected = createChallengePlan(grader, challenge)
  const isSameCluster = isDeepStrictEqual(describeCluster(plan), describeCluster(expected))
  return isSameCluster ? undefined : { kind: 'changed-cluster' }
}

function classifyFault({ faults }: Challenge, fault: Fault): MoveKind | undefined {
  switch (fault.kind) {
    case 'crash':
      return faults.restart || fault.restartAt !== undefined ? 'restart' : 'crash'
    case 'partition':
      return 'partition'
    case 'drop-message':
      return 'drop'
    case 'clock-step':
      return 'skew'
    case 'crash-after-sending':
    case 'duplicate-message':
    case 'latency':
    case 'loss':
    case 'pause':
      return undefined
  }
}

/** The free actions that must come before a verdict: healing any partition, and starting the nodes that are restarting. */
export function listRecoveryActions(challenge: Challenge, plan: Plan): LiveAction[] {
  const { partitions, nodeStates } = getActiveFaults(plan, plan.until)
  const restarting = challenge.faults.restart
    ? plan.nodes.filter((node) => nodeStates[node] === 'crashed')
    : []
  const heals: LiveAction[] = partitions.length > 0 ? [{ kind: 'heal' }] : []
  return [...heals, ...restarting.map((node): LiveAction => ({ kind: 'restart', node }))]
}

/** When the cluster has had its time to recover. Infinity before the first action, and while one of those is outstanding. */
export function getVerdictTime(challenge: Challenge, plan: Plan): number {
  const last = listActions(plan).at(-1)
  return last === undefined || listRecoveryActions(challenge, plan).length > 0
    ? Infinity
    : last.at + getRecoveryMs(challenge)
}

/** Takes the outstanding recovery actions, and extends the plan until its verdict is due. */
export function addRecovery(challenge: Challenge, plan: Plan): Plan {
  const healed = listRecoveryActions(challenge, plan).reduce(applyAction, plan)
  const lastAt = listActions(healed).at(-1)?.at ?? 0
  return advancePlan(healed, Math.max(0, lastAt + getRecoveryMs(challenge) - healed.until))
}
