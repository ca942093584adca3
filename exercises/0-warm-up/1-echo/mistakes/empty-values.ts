import { formatList, type Mistake } from '#checks'
import { type Echoed, echoedIn } from '../checks/echo-answers.ts'
import { answeredIn, toldOf } from '../checks/echo-values.ts'

export const emptyValues: Mistake = {
  slug: 'empty-values',
  title: 'Values that count as false are lost',
  cause:
    'The value is tested for truth, as in "if (echo)" or "echo || …", and 0, "", false and null count as false.',
  fix: 'Do not look at the value at all: a request without one is answered with an error before it reaches you.',
  /** 0, "", false and null were not echoed, or their requests not answered at all, and all other values were. */
  evidence(run) {
    const judged = run.trace.end.kind === 'finished' ? echoedIn(run) : answeredIn(run)
    const [first, ...others] = judged.filter(({ isSame }) => !isSame)
    const isEmpty = ({ value }: Echoed) => !value
    if (first === undefined || !judged.every((echoed) => isEmpty(echoed) !== echoed.isSame)) return undefined
    const kinds = new Set([first, ...others].map(({ value }) => JSON.stringify(value)))
    if (kinds.size < 2) return undefined
    return `${toldOf(first)}. In a test for truth ${formatList([...kinds])} count as false, and these are the values that did not come back; all others did.`
  },
}
