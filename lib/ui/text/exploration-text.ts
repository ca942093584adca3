import { formatDuration, formatFullList, formatSearchSize, pluralize } from '../../grading/checks/format.ts'
import type { CompletedSearch, Exploration, ExplorationProgress } from '../../grading/grade/explore-sizes.ts'
import type { SearchSize } from '../../grading/grade/schedule-plan.ts'
import type { RenderOptions } from './render-options.ts'
import { sanitize, wrap, wrapIndented } from './text.ts'

/** What a search of all schedules came to. It claims only the sizes that it finished. */
export function renderExploration(
  task: string,
  { finished, end, model }: Exploration,
  pen: RenderOptions,
): string[] {
  const { width, paint, symbols } = pen
  const held = renderVerifiedSizes(finished, pen)
  const meaning = held.length === 0 ? [] : ['', ...wrap(modelText(model), width)]
  const bad = (text: string) => wrapIndented(paint('bad', `${symbols.failed} `), sanitize(text), width)
  switch (end.kind) {
    case 'breaks': {
      const steps = end.steps.flatMap((step, place) =>
        wrapIndented(`  ${place + 1}. `, sanitize(step), width),
      )
      return [...bad(breaksText(task, end.size)), ...steps, ...wrapIndented('  ', allElse, width)]
    }
    case 'all':
      return [...held, ...meaning]
    case 'time':
      return [...held, ...wrap(timeText(task, end.size), width), ...meaning]
    case 'broken':
      return [
        ...held,
        ...bad(`The search had to stop at ${formatSearchSize(end.size)}: in one schedule, ${end.how}.`),
      ]
  }
}

export function formatSearchProgress({ finished, size, runs, histories }: ExplorationProgress): string {
  return `${pluralize(finished.length, 'size')} done; ${formatSearchSize(size)}: ${pluralize(runs, 'schedule')}, ${pluralize(histories, 'history', 'histories')}`
}

/** A line for each finished size that no larger one goes beyond. */
export function renderVerifiedSizes(
  finished: CompletedSearch[],
  { width, paint, symbols }: RenderOptions,
): string[] {
  return finished
    .filter((one) => !finished.some((other) => other !== one && isWithin(one, other)))
    .flatMap((one) => wrapIndented(paint('good', `${symbols.passed} `), provedText(one), width))
}

function isWithin(one: SearchSize, other: SearchSize): boolean {
  return one.nodes === other.nodes && one.values <= other.values && one.faults <= other.faults
}

/** "All 14,878 schedules of 2 nodes and 2 values with at most 1 fault: none breaks it." */
function provedText({ schedules, nodes, values, faults }: CompletedSearch): string {
  const wrong = faults === 0 ? 'without a fault' : `with at most ${pluralize(faults, 'fault')}`
  return `All ${pluralize(schedules, 'schedule')} of ${pluralize(nodes, 'node')} and ${pluralize(values, 'value')} ${wrong}: none breaks it.`
}

const breaksText = (task: string, size: SearchSize) =>
  `A schedule with ${formatSearchSize(size)} breaks this program for ${task}.`
const allElse = 'Every other message arrives on time.'
const timeText = (task: string, size: SearchSize) =>
  `Time ran out during ${formatSearchSize(size)}. For more, run \`npx workbench explore ${task}\` with --seconds.`

/** What "all" means: in which network, and what a fault is. */
function modelText({ network, messages }: Exploration['model']): string {
  const { latencyMs, loses, doubles, lateMs, cut } = network
  const faults = [
    ...(loses ? ['lost messages'] : []),
    ...(doubles ? ['messages that come twice'] : []),
    ...(lateMs === undefined ? [] : [`messages that are up to ${formatDuration(lateMs)} late`]),
    ...(cut === undefined
      ? []
      : [`nodes that are cut off for ${formatDuration(cut.ms)}${cut.oneWay ? ', one way or both' : ''}`]),
  ]
  const wrong = faults.length === 0 ? 'This task has no faults.' : `Faults are ${formatFullList(faults)}.`
  return `Schedules differ in what reaches a node before what. Each value is one client request. A message takes ${formatDuration(latencyMs)}, timers are on time, and random numbers come from one seed. ${wrong} The search goes as far as the first ${pluralize(messages, 'message')} on a link; after that nothing goes wrong.`
}
