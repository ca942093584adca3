import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { Plan, RunSize } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import { formatValue } from '../checks/format.ts'
import type { Run } from '../checks/run.ts'
import { type FailingRun, getRunSize } from './evaluate.ts'
import type { Check, Grader } from './grader.ts'
import { nodeReduction, reductions, requestReduction, simplifyNetwork } from './plan-reductions.ts'
import type { PlanReduction } from './reduction.ts'

export type ShrinkOptions = {
  grader: Grader
  check: Check
  failingRun: FailingRun
  program: Bundle
  /** A right program: a smaller plan on which the check refuses it proves nothing and is passed over. */
  reference: Bundle
  sandbox: ProgramRunner
  /** Told of the run that it begins with, and of each smaller one. */
  onShrink(failing: FailingRun): void
  /** Ends it when it aborts, with the smallest run so far. */
  shrinkSignal?: AbortSignal
}

/** How much simulating a shrinking may do: in events and not in seconds, so that its result is always the same. */
const eventBudget = 100_000
/** What a run costs beside its events. */
const eventsARun = 500

/**
 * Makes a failing run smaller while the same check still fails for the same reason: by delta debugging (Zeller and
 * Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002), which leaves out halves, quarters and so on.
 */
export async function shrinkFailure(job: ShrinkOptions): Promise<FailingRun> {
  if (job.failingRun.run.trace.end.kind !== 'finished' || job.check.shrinkable === false)
    return job.failingRun
  job.onShrink(job.failingRun)
  const shrinking = new Shrinker(job)
  await shrinking.focus()
  for (let improved = true; improved; ) {
    improved = false
    for (const reduction of reductions) if (await shrinking.reduce(reduction)) improved = true
    if (await shrinking.tidy()) improved = true
  }
  return shrinking.best
}

class Shrinker {
  best: FailingRun
  readonly #job: ShrinkOptions
  readonly #reason: string
  readonly #shrunkFrom: RunSize
  #spent = 0

  constructor(job: ShrinkOptions) {
    this.#job = job
    this.best = job.failingRun
    this.#reason = reasonOf(job.grader, job.failingRun.run)
    this.#shrunkFrom = getRunSize(job.failingRun.run)
  }

  get #plan(): Plan {
    return this.best.run.trace.plan
  }

  get #isEnough(): boolean {
    return this.#spent >= eventBudget || this.#job.shrinkSignal?.aborted === true
  }

  /** Tries the requests and the nodes alone that the finding speaks of: mostly it is about one value among many. */
  async focus(): Promise<void> {
    const { message, chain = [] } = this.best.finding
    const told = [message, ...chain].join('\n')
    const named = this.#plan.operations.map(({ body }) => namesPartOf(body, told))
    if (named.includes(false))
      await this.#take(requestReduction.keep(this.#plan, (part) => named[part] === true))
    const asked = new Set(this.#plan.operations.map(({ node }) => node))
    const needed = this.#plan.nodes.map((node) => asked.has(node) || new RegExp(`\\b${node}\\b`).test(told))
    if (needed.includes(false))
      await this.#take(nodeReduction.keep(this.#plan, (part) => needed[part] === true))
  }

  /** Leaves out as many of the parts as it can; two tries at a time, for both cores to have work. */
  async reduce({ count, keep }: PlanReduction): Promise<boolean> {
    let improved = false
    for (
      let size = Math.ceil(count(this.#plan) / 2);
      size >= 1;
      size = size === 1 ? 0 : Math.ceil(size / 2)
    ) {
      for (let start = 0; start < count(this.#plan) && !this.#isEnough; ) {
        const leaveOut = (from: number) => keep(this.#plan, (part) => part < from || part >= from + size)
        const [first, second] = [
          leaveOut(start),
          start + size < count(this.#plan) ? leaveOut(start + size) : [],
        ]
        const taken = await this.#take([...first, ...second])
        if (taken === undefined) start += 2 * size
        else if (taken >= first.length) start += size
        if (taken !== undefined) improved = true
      }
    }
    return improved
  }

  async tidy(): Promise<boolean> {
    return (await this.#take(simplifyNetwork(this.#plan))) !== undefined
  }

  /** Takes the first of these plans that fails as the whole run did; its place among them, if there is one. */
  async #take(plans: Plan[]): Promise<number | undefined> {
    const { sandbox, program } = this.#job
    if (this.#isEnough) return undefined
    const smaller = plans.map((plan) => ({ ...plan, shrunkFrom: this.#shrunkFrom }))
    const traces = await runAll(sandbox, program, smaller)
    this.#spent += traces.reduce((sum, { events }) => sum + events.length + eventsARun, 0)
    // A program that storms, hangs or dies on the way would take long each time, and be no easier to read.
    if (traces.some(({ end }) => end.kind !== 'finished')) this.#spent = eventBudget
    for (const [place, trace] of traces.entries()) {
      const failing = await this.#asBefore(trace)
      if (failing === undefined) continue
      this.best = failing
      this.#job.onShrink(failing)
      return place
    }
    return undefined
  }

  async #asBefore(trace: Trace): Promise<FailingRun | undefined> {
    const { check, grader, sandbox, reference } = this.#job
    if (!canBeJudged(check, trace)) return undefined
    const run = { trace, index: indexTrace(trace) }
    const finding = check.evaluate(run)
    if (finding.kind !== 'fails' || reasonOf(grader, run) !== this.#reason) return undefined
    const [fair] = await runAll(sandbox, reference, [trace.plan])
    if (fair === undefined || fair.end.kind !== 'finished') return undefined
    const isFair = check.evaluate({ trace: fair, index: indexTrace(fair) }).kind === 'holds'
    return isFair ? { run, finding } : undefined
  }
}

/** The known mistake that a run proves, if any: with the check, what "the same reason" means. */
function reasonOf(grader: Grader, run: Run): string {
  return grader.mistakes.find(({ evidence }) => evidence(run) !== undefined)?.slug ?? ''
}

/** Whether a text speaks of something in a request besides its type: of 1, which stands neither in "n1" nor in 10. */
function namesPartOf({ type, ...fields }: Body, text: string): boolean {
  const words = new Set(text.split(/[^\w"]+/))
  return Object.values(fields).some(
    (field) => (typeof field === 'string' || typeof field === 'number') && words.has(formatValue(field)),
  )
}

function canBeJudged({ acceptsPartialRuns }: Check, { end }: Trace): boolean {
  return end.kind === 'finished' || (end.kind === 'capped' && acceptsPartialRuns === true)
}

async function runAll(sandbox: ProgramRunner, bundle: Bundle, plans: Plan[]): Promise<Trace[]> {
  const traces: Trace[] = []
  await sandbox.run(bundle, plans, (trace) => traces.push(trace), { stopAtFailure: false })
  return traces
}
