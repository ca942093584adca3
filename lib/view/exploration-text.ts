import { count, sizeText } from '../check/words.ts'
import type { Exploration, Finished, Searching } from '../grade/explore-sizes.ts'
import type { Size } from '../grade/schedule-plan.ts'
import type { Pen } from './pen.ts'
import { clean, hang, wrap } from './text.ts'
import { duration, listed } from './wording.ts'

/** What a search of all schedules came to. It claims only the sizes that it finished. */
export function explorationText(task: string, { finished, end, model }: Exploration, pen: Pen): string[] {
  const { width, paint, symbols } = pen
  const held = provedLines(finished, pen)
  const meaning = held.length === 0 ? [] : ['', ...wrap(modelText(model), width)]
  const bad = (text: string) => hang(paint('bad', `${symbols.failed} `), clean(text), width)
  switch (end.kind) {
    case 'breaks': {
      const steps = end.steps.flatMap((step, place) => hang(`  ${place + 1}. `, clean(step), width))
      return [...bad(breaksText(task, end.size)), ...steps, ...hang('  ', allElse, width)]
    }
    case 'all':
      return [...held, ...meaning]
    case 'time':
      return [...held, ...wrap(timeText(task, end.size), width), ...meaning]
    case 'broken':
      return [
        ...held,
        ...bad(`The search had to stop at ${sizeText(end.size)}: in one schedule, ${end.how}.`),
      ]
  }
}

export function searchingText({ finished, size, runs, histories }: Searching): string {
  return `${count(finished.length, 'size')} done; ${sizeText(size)}: ${count(runs, 'schedule')}, ${count(histories, 'history', 'histories')}`
}

/** A line for each finished size that no larger one goes beyond. */
export function provedLines(finished: Finished[], { width, paint, symbols }: Pen): string[] {
  return finished
    .filter((one) => !finished.some((other) => other !== one && isWithin(one, other)))
    .flatMap((one) => hang(paint('good', `${symbols.passed} `), provedText(one), width))
}

function isWithin(one: Size, other: Size): boolean {
  return one.nodes === other.nodes && one.values <= other.values && one.faults <= other.faults
}

/** "All 14,878 schedules of 2 nodes and 2 values with at most 1 fault: none breaks it." */
function provedText({ schedules, nodes, values, faults }: Finished): string {
  const wrong = faults === 0 ? 'without a fault' : `with at most ${count(faults, 'fault')}`
  return `All ${count(schedules, 'schedule')} of ${count(nodes, 'node')} and ${count(values, 'value')} ${wrong}: none breaks it.`
}

const breaksText = (task: string, size: Size) =>
  `A schedule with ${sizeText(size)} breaks this program for ${task}.`
const allElse = 'Every other message arrives on time.'
const timeText = (task: string, size: Size) =>
  `Time ran out during ${sizeText(size)}. For more, run \`npx workbench explore ${task}\` with --seconds.`

/** What "all" means: in which network, and what a fault is. */
function modelText({ network, messages }: Exploration['model']): string {
  const { latencyMs, loses, doubles, lateMs, cut } = network
  const faults = [
    ...(loses ? ['lost messages'] : []),
    ...(doubles ? ['messages that come twice'] : []),
    ...(lateMs === undefined ? [] : [`messages that are up to ${duration(lateMs)} late`]),
    ...(cut === undefined
      ? []
      : [`nodes that are cut off for ${duration(cut.ms)}${cut.oneWay ? ', one way or both' : ''}`]),
  ]
  const wrong = faults.length === 0 ? 'This task has no faults.' : `Faults are ${listed(faults)}.`
  return `Schedules differ in what reaches a node before what. Each value is one client request. A message takes ${duration(latencyMs)}, timers are on time, and random numbers come from one seed. ${wrong} The search goes as far as the first ${count(messages, 'message')} on a link; after that nothing goes wrong.`
}
