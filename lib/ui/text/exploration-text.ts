import { formatDuration, formatFullList, formatSearchSize, pluralize } from '../../grading/checks/format.ts'
import type { CompletedSearch, Exploration, ExplorationProgress } from '../../grading/grade/explore-sizes.ts'
import type { SearchSize } from '../../grading/grade/schedule-plan.ts'
import type { RenderOptions } from './render-options.ts'
import { sanitize, wrap, wrapIndented } from './text.ts'

/** The model checker's result. Only sizes that were searched exhaustively are reported as verified. */
export function renderExploration(
  task: string,
  { finished, end, model }: Exploration,
  style: RenderOptions,
): string[] {
  const { width, paint, symbols } = style
  const verified = renderVerifiedSizes(finished, style)
  const assumptions = verified.length === 0 ? [] : ['', ...wrap(describeModel(model), width)]
  const renderError = (text: string) =>
    wrapIndented(paint('bad', `${symbols.failed} `), sanitize(text), width)
  switch (end.kind) {
    case 'breaks': {
      const steps = end.steps.flatMap((step, index) =>
        wrapIndented(`  ${index + 1}. `, sanitize(step), width),
      )
      const headline = `A schedule with ${formatSearchSize(end.size)} breaks this program for ${task}.`
      return [
        ...renderError(headline),
        ...steps,
        ...wrapIndented('  ', 'Every other message arrives on time.', width),
      ]
    }
    case 'all':
      return [...verified, ...assumptions]
    case 'time':
      return [...verified, ...wrap(describeTimeout(task, end.size), width), ...assumptions]
    case 'broken':
      return [
        ...verified,
        ...renderError(
          `The search had to stop at ${formatSearchSize(end.size)}: in one schedule, ${end.problem}.`,
        ),
      ]
  }
}

export function formatSearchProgress({ finished, size, runs, histories }: ExplorationProgress): string {
  return `${pluralize(finished.length, 'size')} done; ${formatSearchSize(size)}: ${pluralize(runs, 'schedule')}, ${pluralize(histories, 'history', 'histories')}`
}

/** One line per completed size, skipping sizes that a larger one subsumes. */
export function renderVerifiedSizes(
  finished: CompletedSearch[],
  { width, paint, symbols }: RenderOptions,
): string[] {
  return finished
    .filter((size) => !finished.some((other) => other !== size && isWithin(size, other)))
    .flatMap((size) => wrapIndented(paint('good', `${symbols.passed} `), describeVerifiedSize(size), width))
}

function isWithin(size: SearchSize, other: SearchSize): boolean {
  return size.nodes === other.nodes && size.values <= other.values && size.faults <= other.faults
}

/** "All 14,878 schedules of 2 nodes and 2 values with at most 1 fault: none breaks it." */
function describeVerifiedSize({ schedules, nodes, values, faults }: CompletedSearch): string {
  const faultText = faults === 0 ? 'without a fault' : `with at most ${pluralize(faults, 'fault')}`
  return `All ${pluralize(schedules, 'schedule')} of ${pluralize(nodes, 'node')} and ${pluralize(values, 'value')} ${faultText}: none breaks it.`
}

const describeTimeout = (task: string, size: SearchSize) =>
  `Time ran out during ${formatSearchSize(size)}. For more, run \`npx workbench explore ${task}\` with --seconds.`

/** States the assumptions behind "all schedules". */
function describeModel({ network, messages }: Exploration['model']): string {
  const { latencyMs, loses, doubles, lateMs, cut } = network
  const faults = [
    ...(loses ? ['lost messages'] : []),
    ...(doubles ? ['duplicated messages'] : []),
    ...(lateMs === undefined ? [] : [`messages that are up to ${formatDuration(lateMs)} late`]),
    ...(cut === undefined
      ? []
      : [`nodes isolated for ${formatDuration(cut.ms)}${cut.oneWay ? ', one way or both' : ''}`]),
  ]
  const faultText = faults.length === 0 ? 'This task has no faults.' : `Faults are ${formatFullList(faults)}.`
  return `Schedules differ in the order in which events reach a node. Each value is one client request. A message takes ${formatDuration(latencyMs)}, timers are on time, and random numbers come from one seed. ${faultText} The search covers the first ${pluralize(messages, 'message')} on a link; later ones are fault-free.`
}
