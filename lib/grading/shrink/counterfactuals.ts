import type { Run } from '../../rules/checks/run.ts'
import { sortSteps } from '../../rules/checks/step-order.ts'
import { type Step, step } from '../../rules/checks/steps.ts'
import { isLost } from '../../rules/checks/values/link-traffic.ts'
import { labelMessages } from '../../rules/scenarios/messages.ts'
import { isHeader } from '../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Fault, Plan } from '../../simulator/trace/plan.ts'
import { containsValue, type SentMessage } from '../../simulator/trace/trace-index.ts'
import { evaluateCheck, type FailedCheck, type FailingRun, hasFailed } from '../evaluate/evaluate.ts'
import { getPlanCaps } from '../evaluate/heavy-runs.ts'
import { type ProgramUnderTest, runAndCheck } from '../evaluate/run-and-check.ts'
import { createRerunBudget } from './rerun-budget.ts'

export type CounterfactualOptions = FailedCheck &
  Omit<ProgramUnderTest, 'execution'> & {
    /** Stops early, and leaves the failure as it is. */
    signal?: AbortSignal | undefined
  }

/** The failing run with one thing changed. */
type Experiment = {
  plan: Plan
  /** The same plan without the change, if making the change also shifts a random sequence. It must still fail. */
  control?: Plan
  step: Step & Required<Pick<Step, 'passesIf'>>
  /** A step that points at one of these is about the same thing. */
  events: TraceEvent[]
  /** Set if a pass would show only that the change shifted the random losses. */
  mayBeLuck?: boolean
}

const eventBudget = 20_000

/**
 * Reruns a failure with one thing changed, and marks the step whose change makes the run pass. If several changes of one
 * kind do, none of them is special, so a kind is tried only if the budget covers all of its experiments.
 */
export async function addCounterfactual(options: CounterfactualOptions): Promise<FailingRun> {
  const { grader, check, failingRun, sandbox, program, signal } = options
  const { run, finding } = failingRun
  // A cost or a statistic depends on the whole workload, so one message decides it only by luck.
  if (run.trace.end.kind !== 'finished' || check.modes.includes('no-shrink')) return failingRun
  const budget = createRerunBudget(eventBudget, signal)
  const tryPlan = async (plan: Plan) => {
    if (budget.isSpent()) return 'unknown'
    const evaluation = await runAndCheck({ grader, sandbox, program, caps: getPlanCaps(plan) }, plan)
    budget.charge(evaluation.run, { isSlow: evaluation.run.trace.end.kind !== 'finished' })
    const kind = evaluation.findings.find((other) => other.check === check)?.finding.kind
    if (kind === 'fails') return 'fails'
    if (kind === undefined || hasFailed(evaluation)) return 'differs'
    // The change may remove the check's subject along with the violation, so this asks the rule itself.
    return evaluateCheck(check, evaluation.run).kind === 'holds' ? 'passes' : 'differs'
  }
  const findOnlyPass = async (experiments: Experiment[]) => {
    if (!budget.covers(experiments.length, run)) return undefined
    let found: Experiment | undefined
    for (const experiment of experiments) {
      const outcome = await tryPlan(experiment.plan)
      if (outcome === 'unknown' || (outcome === 'passes' && found)) return undefined
      if (outcome === 'passes') found = experiment
    }
    return found?.control && (await tryPlan(found.control)) !== 'fails' ? undefined : found
  }
  for (const listExperiments of [deliverLostMessages, loseDeliveredMessages, removeFaults]) {
    const found = await findOnlyPass(listExperiments(failingRun))
    if (found && !found.mayBeLuck)
      return { run, finding: { ...finding, steps: markStep(finding.steps, found) } }
  }
  return failingRun
}

function markStep(steps: Step[], { step: added, events }: Experiment): Step[] {
  const index = steps.findLastIndex(({ eventId }) => events.some(({ id }) => id === eventId))
  if (index === -1) return sortSteps([...steps, added])
  return steps.with(index, { ...(steps[index] as Step), passesIf: added.passesIf })
}

/** Only messages that never got through. If a copy arrived, the loss merely changed the timing. */
function deliverLostMessages(failingRun: FailingRun): Experiment[] {
  const { trace, index } = failingRun.run
  const delivered = index.serverMessages.find(({ deliveries }) => deliveries.length > 0)
  const delay = delivered ? getDelay(delivered) : 10
  return listCandidates(failingRun).flatMap(({ label, copies }) => {
    const [message] = copies as [SentMessage]
    if (message.drops[0]?.reason !== 'loss' || copies.some(({ deliveries }) => deliveries.length > 0))
      return []
    const withDelays = (delays: number[]) => ({
      ...trace.plan,
      deliveryDelays: { ...trace.plan.deliveryDelays, [label]: delays },
    })
    return {
      plan: withDelays([delay]),
      control: withDelays([]),
      step: { ...step.sent(message), passesIf: 'delivered' },
      events: [message.event, ...message.drops],
    }
  })
}

/** A loss can hide any wrong action, so it's telling only if it makes a missing thing happen. */
function loseDeliveredMessages(failingRun: FailingRun): Experiment[] {
  const { run, finding } = failingRun
  if (!finding.steps.some(({ kind }) => kind === 'missing')) return []
  const { plan } = run.trace
  return listCandidates(failingRun, ({ deliveries }) => deliveries.length > 0).flatMap(
    ({ label, copies }) => {
      const [message] = copies as [SentMessage]
      if (message.deliveries.length > 1) return []
      const drop: Fault = {
        kind: 'drop-message',
        at: message.event.at + getDelay(message) / 2,
        message: label,
      }
      return {
        plan: { ...plan, faults: [...plan.faults, drop] },
        // The message does its harm when it arrives.
        step: { ...step.received(message), passesIf: 'lost' },
        events: [message.event, ...message.deliveries],
        mayBeLuck: wasAnswerLost(run, message),
      }
    },
  )
}

function wasAnswerLost(run: Run, request: SentMessage): boolean {
  const { src, dest } = request.event
  const answers = run
    .messages({ from: dest, to: src })
    .filter((answer) => answer === request.reply || run.triggerOf(answer).message === request)
  return answers.length > 0 && answers.every(isLost)
}

/** Shrinking keeps only the faults that the failure needs, so this is news only if the steps leave the fault out. */
function removeFaults({ run, finding }: FailingRun): Experiment[] {
  const { plan } = run.trace
  const isShown = (...kinds: Step['kind'][]) => finding.steps.some(({ kind }) => kinds.includes(kind))
  const starts = [
    ...(isShown('crash', 'start') ? [] : run.events('crash')),
    ...(isShown('pause', 'resume') ? [] : run.events('pause')),
    ...(isShown('clock') ? [] : run.events('clock')),
  ]
  return plan.faults.flatMap((fault) => {
    const kind = fault.kind === 'clock-step' ? 'clock' : fault.kind
    const at = 'at' in fault ? fault.at : fault.from
    const event = starts.find(
      (other) =>
        other.kind === kind &&
        'node' in fault &&
        other.node === fault.node &&
        Math.abs(other.at - at) < 0.001,
    )
    if (event === undefined || event.at > finding.at) return []
    return {
      plan: { ...plan, faults: plan.faults.filter((other) => other !== fault) },
      step: { ...step.fault(event), passesIf: 'removed' },
      events: [event],
    }
  })
}

/**
 * The messages between the first step and the failure, grouped with their repeats. `label` names the first of each group.
 * Messages that carry the failure's value are left out: it's no news that a node has a value if it arrives.
 */
function listCandidates({ run, finding }: FailingRun, isEligible = (_: SentMessage) => true) {
  const { value, steps, at } = finding
  const payload = run.replicas.payloadOf(value)
  // The note on start times precedes the whole run.
  const from = steps.find((other) => other.at >= 0 || other.kind !== 'note')?.at ?? 0
  const labels = labelMessages(run.trace, at)
  const groups = new Map<string, { label: string; copies: SentMessage[] }>()
  for (const message of run.index.serverMessages.filter(isEligible)) {
    const { src, dest, body } = message.event
    const label = labels.get(message.event.message)?.message
    if (label === undefined || message.event.at < from) continue
    if (payload !== undefined && containsValue(body, payload)) continue
    const key = JSON.stringify([
      src,
      dest,
      body.type,
      Object.entries(body).filter(([field]) => !isHeader(field)),
    ])
    const group = groups.getOrInsertComputed(key, () => ({ label, copies: [] }))
    group.copies.push(message)
  }
  return [...groups.values()]
}

function getDelay({ event, deliveries: [delivery] }: SentMessage): number {
  return (delivery?.at ?? event.at) - event.at
}
