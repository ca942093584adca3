import { formatDuration, formatFullList, pluralize } from '../../common/format.ts'
import type {
  CompletedSearch,
  Exploration,
  ExplorationProgress,
} from '../../grading/explore/explore-sizes.ts'
import type { SearchSize } from '../../grading/explore/search-size.ts'
import { formatSearchSize } from '../../grading/explore/search-size.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { noVerdictGlyph } from '../format/symbols.ts'
import { sanitize, wrap, wrapIndented } from '../format/text.ts'

/**
 * The model checker's result. Only sizes that were searched exhaustively are reported as verified. A counterexample's
 * schedule is listed only if no explanation follows.
 */
export function renderExploration(
  task: string,
  { finished, end, model }: Exploration,
  style: RenderOptions,
  { isExplained = false } = {},
): string[] {
  const { width, paint, symbols } = style
  const verified = renderVerifiedSizes(finished, style)
  const assumptions = verified.length === 0 ? [] : ['', ...wrap(describeModel(model), width)]
  const renderError = (text: string) =>
    wrapIndented(paint('bad', `${symbols.failed} `), sanitize(text), width)
  switch (end.kind) {
    case 'counterexample': {
      const headline = `A schedule with ${formatSearchSize(end.size)} breaks this program for ${task}.`
      return [...renderError(headline), ...(isExplained ? [] : renderSchedule(end.steps, width))]
    }
    case 'complete':
      return [...verified, ...assumptions]
    case 'timeout': {
      // Doesn't spell out the command, which would lose options such as --file.
      const advice = 'To search longer, run the same command with a higher --seconds.'
      return [...verified, ...wrap(`${describeTimeout(end.size)} ${advice}`, width), ...assumptions]
    }
    case 'inconclusive':
      return [
        ...verified,
        ...wrapIndented(
          style.paint('warn', `${noVerdictGlyph} `),
          `No verdict: the search had to stop at ${formatSearchSize(end.size)}. ${sanitize(end.explanation)}`,
          style.width,
        ),
      ]
    case 'error':
      return [
        ...verified,
        ...renderError(
          `The search had to stop at ${formatSearchSize(end.size)}: in one schedule, ${end.detail}.`,
        ),
      ]
  }
}

export function formatSearchProgress({ finished, size, runs, histories }: ExplorationProgress): string {
  const sizeCount = pluralize(finished.length, 'size')
  const scheduleCount = pluralize(runs, 'schedule')
  const historyCount = pluralize(histories, 'history', 'histories')
  return `${sizeCount} done; ${formatSearchSize(size)}: ${scheduleCount}, ${historyCount}`
}

/** One line per completed size, skipping sizes that a larger one subsumes. */
function renderVerifiedSizes(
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

/** "All 14,878 schedules of 2 nodes and 2 values with at most 1 fault: no counterexample." */
function describeVerifiedSize({ schedules, nodes, values, faults }: CompletedSearch): string {
  const faultText = faults === 0 ? 'without a fault' : `with at most ${pluralize(faults, 'fault')}`
  const size = `${pluralize(nodes, 'node')} and ${pluralize(values, 'value')}`
  return `All ${pluralize(schedules, 'schedule')} of ${size} ${faultText}: no counterexample.`
}

const describeTimeout = (size: SearchSize) => `Time ran out during ${formatSearchSize(size)}.`

/** States the assumptions behind "all schedules". */
function describeModel({ network, maxMessagesPerLink }: Exploration['model']): string {
  const { latencyMs, canDrop, canDuplicate, maxExtraDelayMs, partition } = network
  const directions = partition?.oneWay ? ', one way or both' : ''
  const faults = [
    ...(canDrop ? ['lost messages'] : []),
    ...(canDuplicate ? ['duplicated messages'] : []),
    ...(maxExtraDelayMs === undefined
      ? []
      : [`messages that are up to ${formatDuration(maxExtraDelayMs)} late`]),
    ...(partition === undefined
      ? []
      : [`nodes isolated for ${formatDuration(partition.durationMs)}${directions}`]),
  ]
  const faultText = faults.length === 0 ? 'This task has no faults.' : `Faults are ${formatFullList(faults)}.`
  return (
    'Schedules differ in the order in which events reach a node. Each value is one client request. ' +
    `A message takes ${formatDuration(latencyMs)}, timers are on time, and random numbers come from one seed. ` +
    `${faultText} The search covers the first ${pluralize(maxMessagesPerLink, 'message')} on a link; ` +
    'later ones are fault-free.'
  )
}

function renderSchedule(events: string[], width: number): string[] {
  return [
    ...events.flatMap((event, index) => wrapIndented(`  ${index + 1}. `, sanitize(event), width)),
    ...wrapIndented('  ', 'Every other message arrives on time.', width),
  ]
}
