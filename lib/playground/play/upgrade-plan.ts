import { isRecord } from '../../simulator/protocol/message.ts'
import type { Plan, PollSchedule } from '../../simulator/trace/plan.ts'
import { observeWrittenKeys } from './setup.ts'

const checkAcks: PollSchedule = { from: 1103, everyMs: 500, rounds: [[{ type: 'check_acks' }]] }

/** Renames the fields of a plan file that an earlier release saved, before it's validated. */
export function upgradePlanFields(file: unknown): unknown {
  if (!isRecord(file) || !isRecord(file.plan) || typeof file.plan.readsMore !== 'boolean') return file
  // 3.2.3 confirmed a failure with more reads.
  const { readsMore, ...plan } = file.plan
  return { ...file, plan: { ...plan, isolatesReads: readsMore } }
}

/**
 * Adds what a valid plan for `task` lacks if an earlier release saved it. Every release so far wrote version 1, so the
 * plan's contents tell what's missing. A current plan is returned as it is.
 */
export function upgradePlan(task: string, saved: Plan): Plan {
  // Up to 2.3.0, a store's playground read only its first three keys.
  const plan = observeWrittenKeys(saved)
  const { polls = [] } = plan
  const hasCheckAcks = polls.some(({ rounds }) => rounds.flat().some(({ type }) => type === 'check_acks'))
  // Up to 3.2.1, task 3.2's playground didn't send `check_acks`, which may be a correct program's only timer.
  return task === '3.2' && !hasCheckAcks ? { ...plan, polls: [...polls, checkAcks] } : plan
}
