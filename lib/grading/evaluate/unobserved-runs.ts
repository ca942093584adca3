// A stdin/stdout node gets the observer's reads as ordinary input, and may set timers for them. So it could converge only
// because it's being read. Nothing in an observed run shows that, so a few runs are repeated without the observer.

import type { Run } from '../../rules/checks/run.ts'
import type { Plan, PlannedOperation } from '../../simulator/trace/plan.ts'
import type { FailingRun } from './evaluate.ts'
import { checkFinalReads } from './final-reads.ts'
import { type ProgramUnderTest, runAndCheckAll } from './run-and-check.ts'

/** A timer that is only a little too slow meets most deadlines by luck, so one or two runs aren't enough. */
const maxRuns = 8
/** Larger runs take seconds in Go. */
const maxNodes = 5

/** The same plan, with only the clients' requests. */
export function removeObserver({ observe, replicas, ...plan }: Plan): Plan {
  return { ...plan, ...(observe && replicas && { unobserved: { observe, replicas } }) }
}

/** A client's early read would do what ours did. A task without a deadline allows the nodes the whole run. */
function removeEarlyReads(plan: Plan): Plan {
  const { operations, observe, expects, until } = plan
  const isRead = ({ body }: PlannedOperation) => body.type === observe?.request.type
  const reads = operations.filter(isRead)
  const lastAt = Math.max(...reads.map(({ at }) => at))
  const at = expects?.convergeWithinMs === undefined ? until - 1 : lastAt
  const finalReads = reads.filter((read) => read.at === lastAt).map((read) => ({ ...read, at }))
  return { ...plan, operations: [...operations.filter((operation) => !isRead(operation)), ...finalReads] }
}

/** Chooses the passed runs to repeat. Those with faults come first, because a flood hides a missing timer in the others. */
export function planUnobservedRuns(passed: Run[]): Plan[] {
  const hasFaults = ({ plan }: Run) => plan.faults.length > 0
  return passed
    .filter(canTellWithoutObserver)
    .sort((a, b) => Number(hasFaults(b)) - Number(hasFaults(a)))
    .slice(0, maxRuns)
    .map(({ plan }) => removeObserver(removeEarlyReads(plan)))
}

/** After a crash, a task may allow the nodes to differ. A request that uses a read's reply needs that read. */
function canTellWithoutObserver(run: Run): boolean {
  const { nodes, operations } = run.plan
  if (nodes.length > maxNodes || run.events('crash').length > 0) return false
  if (operations.some(({ copies, appends }) => copies || appends)) return false
  return checkFinalReads(run).kind === 'holds'
}

const seeds = 8
/** Fewer failures than this could be the bad luck of a program with random choices. */
const minFailures = 3

/**
 * Says whether the observer's reads decide an unobserved run's failure. They also change a Go program's random choices, so
 * one pair of runs can't tell.
 */
export async function compareWithObserved(
  subject: ProgramUnderTest,
  failing: FailingRun,
): Promise<FailingRun> {
  const { run, finding } = failing
  const { unobserved, ...plan } = run.plan
  if (unobserved === undefined) return failing
  async function countFailures(variant: Plan): Promise<number> {
    const plans = Array.from({ length: seeds }, (_, index) => ({ ...variant, seed: plan.seed + index }))
    const evaluations = await runAndCheckAll({ ...subject, grader: { ...subject.grader, checks: [] } }, plans)
    return evaluations.filter((evaluation) => checkFinalReads(evaluation.run).kind === 'fails').length
  }
  const without = await countFailures(run.plan)
  const withReads = await countFailures({ ...plan, ...unobserved })
  const message = `${finding.message} Of ${seeds} seeds, ${without} failed without its reads, and ${withReads} with them.`
  if (withReads > 0 || without < minFailures) return { run, finding: { ...finding, message } }
  const advice =
    "The program worked only while it was being read. Don't rely on a read to start or speed up anything. " +
    'Our reads can also hide a race across `setImmediate`.'
  return { run, finding: { ...finding, reason: 'depends-on-reads', message: `${message} ${advice}` } }
}
