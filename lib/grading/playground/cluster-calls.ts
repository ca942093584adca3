// Recovers the calls to `gossip-workbench/testing` that build a playground's plan.

import { isDeepStrictEqual } from 'node:util'
import { roundToMicrosecond } from '../../simulator/trace/clock.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from '../grader/grader.ts'
import { applyAction, type LiveAction, tickMs } from '../scenarios/live-plan.ts'
import { listActions, type TimedAction } from './actions.ts'
import { advanceWithTraffic, sendRequest } from './requests.ts'
import { createPlaygroundPlan } from './setup.ts'

export type ClusterCall = LiveAction | { kind: 'advance'; ms: number; requestsPerSecond: number }

/** A plan doesn't record the traffic's rate, so these are tried in order, starting with the playground's own. */
const candidateRates = [1, 10, ...Array.from({ length: 199 }, (_, index) => index + 2)]

/** Returns undefined unless the calls rebuild exactly this plan, starting from the task's playground. */
export function listClusterCalls(grader: Grader, plan: Plan): ClusterCall[] | undefined {
  if (plan.scenario !== 'playground') return undefined
  // `sendRequest` repeats the read that precedes a write.
  const actions = listActions(plan).filter(
    ({ action }, index, all) => isTraffic(action) || !copiesReply(all[index + 1]?.action),
  )
  const calls: ClusterCall[] = []
  let built = createPlaygroundPlan(grader, { nodes: plan.nodes.length, seed: plan.seed })
  const emit = (...added: ClusterCall[]) => {
    calls.push(...added)
    built = applyCalls(grader, built, added)
  }

  for (let index = 0; index < actions.length; ) {
    const { at, action } = actions[index] as TimedAction
    if (isTraffic(action)) {
      const traffic = findTrafficCalls(grader, built, plan, actions.slice(index))
      if (traffic === undefined) return undefined
      const before = built.operations.length
      emit(...traffic)
      index += built.operations.length - before
    } else {
      emit(...createAdvance(built.until, copiesReply(action) ? at - tickMs : at, 0), action)
      index++
    }
  }
  emit(...createAdvance(built.until, plan.until, 0))
  return isDeepStrictEqual(normalize(built), normalize(plan)) ? calls : undefined
}

function applyCalls(grader: Grader, start: Plan, calls: ClusterCall[]): Plan {
  return calls.reduce((plan, call) => {
    if (call.kind === 'advance') return advanceWithTraffic(grader, plan, call.ms, call.requestsPerSecond)
    return call.kind === 'request' ? sendRequest(grader, plan, call.node, call.body) : applyAction(plan, call)
  }, start)
}

/** Finds the rate that explains the most of the upcoming requests. `actions` starts with a traffic request. */
function findTrafficCalls(
  grader: Grader,
  built: Plan,
  target: Plan,
  actions: TimedAction[],
): ClusterCall[] | undefined {
  const starts = actions.filter(({ action }) => !(isTraffic(action) && copiesReply(action)))
  const first = (starts[0] as TimedAction).at
  const candidates = candidateRates
    .map((rate) => {
      const firstSlot = Math.round((first * rate) / 1000)
      const getTime = (index: number) => Math.round(((firstSlot + index) * 1000) / rate)
      const mismatch = starts.findIndex(
        ({ at, action }, index) => !isTraffic(action) || at !== getTime(index),
      )
      return { rate, getTime, count: mismatch === -1 ? starts.length : mismatch }
    })
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count)
  for (const { rate, getTime, count } of candidates) {
    const from = getTime(-1) < built.until ? built.until : first
    const to = Math.min(getTime(count), getStartTime(starts[count]) ?? target.until)
    const calls = [...createAdvance(built.until, from, 0), ...createAdvance(from, to, rate)]
    const { operations } = applyCalls(grader, built, calls)
    const added = operations.slice(built.operations.length)
    const expected = target.operations.slice(built.operations.length, operations.length)
    if (added.length > 0 && isDeepStrictEqual(normalize(added), normalize(expected))) return calls
  }
  return undefined
}

function getStartTime(timed: TimedAction | undefined): number | undefined {
  return timed && (copiesReply(timed.action) ? timed.at - tickMs : timed.at)
}

function createAdvance(from: number, to: number, requestsPerSecond: number): ClusterCall[] {
  const ms = roundToMicrosecond(to - from)
  return ms > 0 ? [{ kind: 'advance', ms, requestsPerSecond }] : []
}

function isTraffic(action: LiveAction): boolean {
  return action.kind === 'request' && action.isTraffic === true
}

function copiesReply(action: LiveAction | undefined): boolean {
  return action?.kind === 'request' && action.copies !== undefined
}

/** Sums of times depend on how they were split, but the simulator's clock only resolves microseconds. */
function normalize(value: object): unknown {
  const round = (_: string, item: unknown) => (typeof item === 'number' ? roundToMicrosecond(item) : item)
  return JSON.parse(JSON.stringify(value, round))
}
