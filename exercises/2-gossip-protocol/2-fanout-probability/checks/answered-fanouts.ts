import type { Run } from '#checks'
import { meetsTargetExactly } from '#theory'
import { independentSolution } from './fanout-calculated.ts'
import { type Asked, bodyText, type Calculation, calculationsIn } from './fanout-requests.ts'

/** With fewer questions, one wrong formula may look like another. */
export const enough = 20

/** A wrong program may also round: not every answer must be what its formula gives. */
export const most = 0.9

export type Answered = Asked<Calculation> & { said: number; right: number }

/** The questions of the independent model that leave a choice, with what was answered and what is right. */
export function answered(run: Run): Answered[] {
  return calculationsIn(run, 'independent').flatMap((asked) => {
    const { question, answer } = asked
    const said = answer?.min_fanout
    const isOpen = question.nodes > 2 && question.target > 0 && question.target < 1
    if (!isOpen || typeof said !== 'number') return []
    return [{ ...asked, said, right: independentSolution(question).fanout }]
  })
}

/** Nearly all the fanouts are what a wrong formula gives, and not what is right. */
export function answersBy(
  run: Run,
  name: string,
  wrong: (question: Calculation) => number,
): string | undefined {
  const all = answered(run)
  const asWrong = all.filter(({ question, said }) => said === wrong(question))
  const telling = asWrong.find(({ said, right }) => said !== right)
  if (telling === undefined || all.length < enough || asWrong.length < most * all.length) return undefined
  const { operation, said, right } = telling
  return `Of ${all.length} fanouts ${asWrong.length} are what ${name} gives. For ${bodyText(operation.request)} the answer was ${said}, and ${right} is right.`
}

/** With fewer such targets, rounding may make strictness of it, or the other way round. */
export const leastExact = 3

/** The fanouts are right, but for questions whose target is met exactly: some of these are taken for missed. */
export type Missed = {
  first: Answered
  missed: number
  exact: Answered[]
  isMissed: (one: Answered) => boolean
}

export function exactlyMissed(run: Run): Missed | undefined {
  const all = answered(run)
  const isExact = (one: Answered) => meetsTargetExactly(one.question, one.right, one.question.target)
  const wrong = all.filter(({ said, right }) => said !== right)
  const [first] = wrong
  if (first === undefined || !wrong.every((one) => one.said > one.right && isExact(one))) return undefined
  const isMissed = ({ said, right }: Answered) => said !== right
  return { first, missed: wrong.length, exact: all.filter(isExact), isMissed }
}

/**
 * Whether a computer holds the miss and all on the way to it exactly, as it does halves of halves; then nothing is
 * rounded, and only the comparison can take the target for missed. 1 − target may still be rounded.
 */
export function isBinary({ question: { nodes, target } }: Answered): boolean {
  return Number.isInteger(Math.log2(nodes - 1)) && Number.isInteger(target * 2 ** 30)
}

export function textOf({ operation }: Answered): string {
  return bodyText(operation.request)
}
