import { isDeepStrictEqual } from 'node:util'
import { groupBy } from '../../common/collections.ts'
import { crashCheckId } from '../../rules/checks/crash-steps.ts'
import type { Violation } from '../../rules/checks/finding.ts'
import type { Run } from '../../rules/checks/run.ts'
import { findEntryToken } from '../../rules/checks/store/explain.ts'
import { getStoreHistory } from '../../rules/checks/store/history.ts'
import type { Check } from '../../rules/grader/grader.ts'
import { isGeneratedPlan } from '../../rules/grader/planned-runs.ts'
import type { Mistake } from '../../rules/mistakes/mistake.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan, RunSize } from '../../simulator/trace/plan.ts'
import { startsInLockstep } from '../../simulator/trace/start-times.ts'
import { findEvidence } from '../evaluate/diagnose.ts'
import { type FailingRun, getRunSize, isStormRule, type RunEvaluation } from '../evaluate/evaluate.ts'
import { trySolution } from '../evaluate/fairness.ts'
import { getPlanCaps, getRerunCaps, type MaxCaps } from '../evaluate/heavy-runs.ts'
import { type ProgramUnderTest, runAndCheckAll } from '../evaluate/run-and-check.ts'
import { findUnobservedKey } from '../evaluate/unobserved-keys.ts'
import { findInvolvedNodes, findInvolvedRequests } from './failure-scope.ts'
import { listNameReductions, type Renaming } from './name-reductions.ts'
import type { ShrinkOptions } from './options.ts'
import { nodeReduction, reductions, requestReduction, simplifyNetwork } from './plan-reductions.ts'
import type { PlanReduction } from './reduction.ts'
import { sharedRequestReduction } from './request-reductions.ts'
import { createRerunBudget, type RerunBudget } from './rerun-budget.ts'
import { shrinkToThreshold } from './threshold.ts'
import { timeReduction } from './time-reduction.ts'

const eventBudget = 100_000
/** Renaming has its own budget, so that it also happens after shrinking has used up the other one. */
const renamingBudget = 20_000
/** The caps on messages to try for a storm. The lowest still leaves room for many laps of a small loop. */
const stormCaps = [200, 800, 3200]
/**
 * A failure that needs each of this many chunks depends on volume, as when a buffer overflows. Smaller chunks would take
 * hundreds of reruns, and still leave too many parts to read.
 */
const minEssentialChunks = 12

/**
 * Shrinks a failing run while it still fails the same check with the same reason and diagnosis. Uses delta debugging
 * (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002): remove halves, then quarters,
 * and so on. Then shortens the IDs, values, keys and timestamps that are left. A limit run is bisected instead.
 */
export async function shrinkFailure(options: ShrinkOptions): Promise<FailingRun> {
  // Shrinking follows the nodes' state, which an unobserved run doesn't have.
  if (options.failingRun.run.plan.unobserved) return options.failingRun
  const atThreshold = await shrinkToThreshold(options)
  // Removing anything else would change the amount.
  if (atThreshold?.run.plan.limit) return atThreshold
  return shrinkPlan({ ...options, failingRun: atThreshold ?? options.failingRun })
}

async function shrinkPlan(options: ShrinkOptions): Promise<FailingRun> {
  const { failingRun, check } = options
  if (!canShrinkAfter(failingRun.run.trace.end, check) || check.modes.includes('no-shrink')) return failingRun
  options.onShrink(options.failingRun)
  const shrinker = new Shrinker(options)
  await shrinker.stopStormSooner()
  await shrinker.pinRequestTimes()
  // This comes first, because the steps of a shrunk run also cite the requests that aren't involved.
  await shrinker.focus()
  await shrinker.removeStartSpread()
  // Isolated nodes don't affect each other, but their dropped gossip would use up the event budget.
  if (areNodesIsolated(shrinker.best.run)) {
    await shrinker.keepNodes(findInvolvedNodes(options.failingRun))
    await shrinker.reduce(nodeReduction)
    // They're isolated so that a check can compare them, which needs them to keep the same requests.
    await shrinker.reduce(sharedRequestReduction)
  }
  for (let improved = true; improved;) {
    improved = await shrinker.stopStormSooner()
    for (const reduction of shrinker.isGenerated ? [...reductions, timeReduction] : reductions)
      if (await shrinker.reduce(reduction)) improved = true
    if (await shrinker.simplifyNetwork()) improved = true
  }
  await shrinker.removeStartSpread()
  await shrinker.simplifyNames()
  return shrinker.best
}

/** Runs that end abnormally are slow, so only a crash or a storm may. A lower cap makes a storm cheap. */
function canShrinkAfter({ kind }: RunEnd, check: Check): boolean {
  if (kind === 'threw') return check.id === crashCheckId
  return kind === 'finished' || (kind === 'capped' && isStormRule(check))
}

class Shrinker {
  best: FailingRun
  readonly #options: ShrinkOptions
  /** Generated runs are longer than hand-written ones, and their timing is arbitrary. */
  readonly isGenerated: boolean
  #budget: RerunBudget
  readonly #shrunkFrom: RunSize
  /** The number of parts at which a reduction gave up. It isn't tried again until others have halved that. */
  readonly #stalledAt = new Map<PlanReduction, number>()

  constructor(options: ShrinkOptions) {
    this.#options = options
    this.best = options.failingRun
    this.isGenerated = isGeneratedPlan(options.grader, this.#plan)
    this.#budget = createRerunBudget(this.isGenerated ? 4 * eventBudget : eventBudget, options.shrinkSignal)
    this.#shrunkFrom = this.#plan.shrunkFrom ?? getRunSize(options.failingRun.run)
  }

  get #plan(): Plan {
    return this.best.run.trace.plan
  }

  /** A fixed program can still finish the resulting plan, because `superviseHeavyRuns` raises the cap unless there's a storm. */
  async stopStormSooner(): Promise<boolean> {
    if (!isStormRule(this.#options.check)) return false
    for (const messages of stormCaps.filter((cap) => cap < getPlanCaps(this.#plan).messages)) {
      const plan = { ...this.#plan, caps: { ...this.#plan.caps, messages } }
      if ((await this.#tryPlans([plan])) !== undefined) return true
    }
    return false
  }

  /** Gives each `early` request the time at which it was sent, so that a shrunk plan says when everything happens. */
  async pinRequestTimes(): Promise<void> {
    if (!this.#plan.operations.some(({ early }) => early)) return
    const sent = groupBy(this.best.run.index.operations, ({ client }) => client)
    const operations = this.#plan.operations.map(({ early, ...request }) => {
      const sentAt = sent.get(request.client)?.shift()?.invokedAt ?? request.at
      return early ? { ...request, at: sentAt } : request
    })
    await this.#tryPlans([{ ...this.#plan, operations }])
  }

  /** A shortcut: most failures involve one value among many, so first try dropping everything else. */
  async focus(): Promise<void> {
    const requests = findInvolvedRequests(this.best)
    const nodes = findInvolvedNodes(this.best)
    await this.#tryKeeping(
      requestReduction,
      this.#plan.operations.map((request) => requests.includes(request)),
    )
    await this.keepNodes([...nodes, ...this.#plan.operations.map(({ node }) => node)])
  }

  async keepNodes(nodes: string[]): Promise<void> {
    await this.#tryKeeping(
      nodeReduction,
      this.#plan.nodes.map((node) => nodes.includes(node)),
    )
  }

  async #tryKeeping({ keep }: PlanReduction, mask: boolean[]): Promise<void> {
    if (mask.includes(false)) await this.#tryPlans(keep(this.#plan, (part) => mask[part] === true))
  }

  /** Removes as many parts as possible, in smaller and smaller chunks. */
  async reduce(reduction: PlanReduction): Promise<boolean> {
    const count = reduction.count(this.#plan)
    if (2 * count > (this.#stalledAt.get(reduction) ?? Infinity)) return false
    let improved = false
    for (let size = Math.ceil(count / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      const remaining = reduction.count(this.#plan)
      if (await this.#removeChunks(reduction, size)) improved = true
      else if (size > 2 && remaining >= minEssentialChunks * size) {
        this.#stalledAt.set(reduction, remaining)
        break
      }
    }
    return improved
  }

  /** Tries the plan without each chunk of `size` parts, testing two chunks at a time in parallel. */
  async #removeChunks({ count, keep }: PlanReduction, size: number): Promise<boolean> {
    let improved = false
    for (let start = 0; start < count(this.#plan) && !this.#budget.isSpent();) {
      const removeChunk = (from: number) => keep(this.#plan, (part) => part < from || part >= from + size)
      const first = removeChunk(start)
      const second = start + size < count(this.#plan) ? removeChunk(start + size) : []
      const accepted = await this.#tryPlans([...first, ...second])
      if (accepted === undefined) start += 2 * size
      else if (accepted >= first.length) start += size
      if (accepted !== undefined) improved = true
    }
    return improved
  }

  async simplifyNetwork(): Promise<boolean> {
    return (await this.#tryPlans(simplifyNetwork(this.#plan))) !== undefined
  }

  /** The explanation mentions a spread that survives, so this is tried even if the budget is used up. */
  async removeStartSpread(): Promise<void> {
    if (startsInLockstep(this.#plan)) return
    const budget = this.#budget
    this.#budget = createRerunBudget(Infinity, this.#options.shrinkSignal)
    await this.#tryPlans([{ ...this.#plan, startSpreadMs: 0 }])
    this.#budget = budget
  }

  /** Names rarely matter, so this first tries changing all of them at once. */
  async simplifyNames(): Promise<void> {
    if (this.best.run.trace.events.length > renamingBudget) return
    this.#budget = createRerunBudget(renamingBudget, this.#options.shrinkSignal)
    const reductions = listNameReductions(this.best.run, this.#options.grader)
    if (await this.#tryRenaming((plan) => reductions.reduce((result, { rename }) => rename(result), plan)))
      return
    for (const { rename, fallbacks = [] } of reductions)
      if (!(await this.#tryRenaming(rename)))
        for (const fallback of fallbacks) await this.#tryRenaming(fallback)
  }

  async #tryRenaming(rename: Renaming): Promise<boolean> {
    const plan = rename(this.#plan)
    if (isDeepStrictEqual(plan, this.#plan)) return true
    const outline = outlineFailure(this.best, this.#options.mistake)
    const hasSameOutline = (failingRun: FailingRun) =>
      isDeepStrictEqual(outlineFailure(failingRun, this.#options.mistake), outline)
    // The steps rightly change once the entry can be found in messages.
    const becomesTraceable = (failingRun: FailingRun) =>
      isAboutUntracedEntry(this.best) && !isAboutUntracedEntry(failingRun)
    const isAcceptable = (failingRun: FailingRun) =>
      hasSameOutline(failingRun) || (this.isGenerated && becomesTraceable(failingRun))
    return (await this.#tryPlans([plan], isAcceptable)) !== undefined
  }

  /** Accepts the first plan that reproduces the failure, and returns its index. */
  async #tryPlans(plans: Plan[], isAcceptable = (_: FailingRun) => true): Promise<number | undefined> {
    const { program, grader, check } = this.#options
    if (this.#budget.isSpent()) return undefined
    const candidates = plans.map((plan) => ({
      ...(grader.repairPlan?.(plan) ?? plan),
      shrunkFrom: this.#shrunkFrom,
      shrunkFor: { check: check.id, reason: this.best.finding.reason },
    }))
    const caps = getPlanCaps(plans[0] ?? this.#plan)
    const evaluations = await runAndCheckAll(this.#toSubject(program, caps), candidates)
    for (const { run } of evaluations)
      this.#budget.charge(run, { isSlow: !canShrinkAfter(run.trace.end, check) })
    for (const [index, evaluation] of evaluations.entries()) {
      const failingRun = await this.#confirmFailure(evaluation)
      if (failingRun === undefined || !isAcceptable(failingRun)) continue
      failingRun.run.plan.shrunkFor = { check: check.id, reason: failingRun.finding.reason }
      this.best = failingRun
      this.#options.onShrink(failingRun)
      return index
    }
    return undefined
  }

  /** Applies only the check that failed. */
  #toSubject(program: Bundle, caps: MaxCaps): ProgramUnderTest {
    const { grader, check, sandbox } = this.#options
    return { program, sandbox, grader: { ...grader, checks: [check] }, caps }
  }

  /** It must be the same failure, and our solution must finish the run and pass. */
  async #confirmFailure({ run, findings }: RunEvaluation): Promise<FailingRun | undefined> {
    const { check, mistake, reference } = this.#options
    const finding = findings[0]?.finding
    if (finding?.kind !== 'fails' || !isSameFailure(finding, this.best.finding)) return undefined
    // The table couldn't show a failure that has moved to an unobserved key.
    const wasObserved = findUnobservedKey(this.best.run, this.best.finding) === undefined
    if (wasObserved && findUnobservedKey(run, finding) !== undefined) return undefined
    if (mistake !== undefined && findEvidence(mistake, { run, finding }) === undefined) return undefined
    const caps = getRerunCaps(this.#plan, check)
    const ours = await trySolution(this.#toSubject(reference, caps), run.plan)
    return ours.passes(check) ? { run, finding } : undefined
  }
}

/** A run that shows which replica is wrong replaces one that doesn't, whatever its reason, but never the reverse. */
function isSameFailure(smaller: Violation, best: Violation): boolean {
  const isEquallyDecided = Boolean(smaller.isUndecided) === Boolean(best.isUndecided)
  return isEquallyDecided ? smaller.reason === best.reason : !smaller.isUndecided
}

/**
 * What happened when and where, with nodes identified by position. A renaming that changes this has either changed the
 * program's behavior, or made a search for a value match the wrong messages.
 */
function outlineFailure({ run, finding }: FailingRun, mistake: Mistake | undefined) {
  const steps = finding.steps.map(({ kind, at, node, link, isCause }) => ({
    kind,
    at,
    isCause,
    nodes: [node, link?.from, link?.to].map((id) => run.nodes.indexOf(id ?? '')),
  }))
  const evidence = mistake && findEvidence(mistake, { run, finding })?.events.map(({ at }) => at)
  return { steps, evidence }
}

function isAboutUntracedEntry({ run, finding }: FailingRun): boolean {
  if (run.plan.replicas?.kind !== 'register-store') return false
  const entry = getStoreHistory(run).allSpans.find(({ entryId }) => entryId === finding.value)
  return entry !== undefined && findEntryToken(run, entry) === undefined
}

function areNodesIsolated({ index: { serverMessages } }: Run): boolean {
  return serverMessages.length > 0 && serverMessages.every(({ deliveries }) => deliveries.length === 0)
}
