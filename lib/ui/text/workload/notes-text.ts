import { describeSchemaViolation } from '../../../grading/workloads/reply-schema.ts'
import type { StricterCheck, TestResults } from '../../../grading/workloads/results.ts'
import type { TestWarning } from '../../../grading/workloads/warnings.ts'
import type { TestFailureReason } from '../../../grading/workloads/workload-result.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { formatDuration, formatMetric, pluralize, sanitize, wrap } from '../../format/text.ts'

/** Renders the paragraphs that qualify a test's verdict. */
export function renderTestNotes(
  results: TestResults,
  reason: TestFailureReason | undefined,
  { width, paint }: RenderOptions,
): string[] {
  const { overload, stricterThanMaelstrom } = results
  // Don't repeat a problem that has just been explained.
  const warnings = results.warnings.filter(({ kind }) => kind !== reason?.reason)
  return [
    ...(overload ? [describeOverload(overload)] : []),
    ...stricterThanMaelstrom.map(
      (check) => `The workbench is stricter here: Maelstrom doesn't check for ${stricterChecks[check]}.`,
    ),
    ...warnings.map((warning) => `${paint('strong', 'Warning:')} ${sanitize(describeWarning(warning))}`),
  ].flatMap((paragraph) => ['', ...wrap(paragraph, width)])
}

const stricterChecks: Record<StricterCheck, string> = {
  phantoms: 'values that no client wrote (phantoms)',
  duplicates: 'values that appear twice in a read (duplicates)',
  src: 'messages whose "src" names another node or a client',
}

function describeOverload({ stallMs, starvation }: NonNullable<TestResults['overload']>): string {
  const starved = `a node spent up to ${Math.round(starvation * 100)}% of its time waiting for a CPU`
  return `The longest stall was ${formatDuration(Math.round(stallMs))}, and ${starved}. That can make a correct program time out or miss values. Run the test again on an idle machine, or lower --node-count or --rate. If nothing else was running, your nodes do more work than this machine can handle.`
}

function describeWarning(warning: TestWarning): string {
  switch (warning.kind) {
    case 'duplicate-reply':
      return `${warning.node} sent "${warning.type}" for a request that it had already replied to (${pluralize(warning.count, 'extra reply', 'extra replies')} in total). Clients use only the first reply.`
    case 'malformed-reply':
      return `${warning.node}'s reply to "${warning.request}" is malformed: ${describeSchemaViolation(warning.violation)} (${pluralize(warning.count, 'malformed reply', 'malformed replies')} in total). As in Maelstrom, those requests count as indeterminate ("info").`
    case 'endless-traffic':
      return `Traffic never died down. ${formatDuration(warning.idleMs)} after the clients stopped, ${warning.src} was still sending ${warning.dest} ${formatMetric(warning.perSecond)} "${warning.type}" messages per second. Look for retries that continue after an ack, or values that are forwarded more than once.`
  }
}
