import { findAckedWrites, formatTime, formatType, type Mistake } from '#checks'
import { workload } from '../bounds.ts'

export const losesFalsyElements: Mistake = {
  slug: 'loses-falsy-elements',
  title: '0 and "" are taken for nothing',
  cause:
    'Whether there is an element is asked with if (element), element || … or filter(Boolean). To JavaScript 0 and "" are as false as undefined is.',
  fix: 'An element is always there when your handler is called; the workbench answers requests that lack it. Ask only whether the set has it.',
  /** Of all that clients brought in the nodes acknowledged and did not show 0 and "", and nothing else. */
  evidence(run) {
    const all = findAckedWrites(run, workload)
    const lost = all.filter(({ isVisible }) => !isVisible)
    const isFalsy = ({ value }: { value: unknown }) => value === 0 || value === ''
    const [first] = lost
    if (first === undefined || !lost.every(isFalsy) || !all.some(({ isVisible }) => isVisible))
      return undefined
    // If one of the two was kept all the time, it is something else that is wrong with the other.
    const isOther = ({ value }: { value: unknown }) => isFalsy({ value }) && value !== first.value
    const others = all.filter(isOther)
    if (others.length > 0 && others.every(({ isVisible }) => isVisible)) return undefined
    const { operation, value } = first
    return `At ${formatTime(operation.invokedAt)} ${operation.client} sent ${operation.node} ${JSON.stringify(value)} with ${formatType(operation.request.type)}. It was acknowledged and not shown; of all that came in the run only 0 and "" went that way.`
  },
}
