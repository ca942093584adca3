import { cite, findAckedWrites, formatTime, formatType, type Mistake } from '#checks'
import { workload } from '../bounds.ts'

export const losesFalsyElements: Mistake = {
  slug: 'loses-falsy-elements',
  title: 'Falsy elements are dropped',
  cause:
    'The node treats 0 or "" as a missing element. Look for a truthiness test such as if (element), or a JSON encoder that omits zero values.',
  fix: 'Treat 0 and "" like any other element. The workbench rejects requests without an element before your node sees them.',
  *evidence(run) {
    const writes = findAckedWrites(run, workload)
    const lost = writes.filter(({ isVisible }) => !isVisible)
    const isFalsy = ({ value }: { value: unknown }) => value === 0 || value === ''
    const [first] = lost
    if (first === undefined || !lost.every(isFalsy) || !writes.some(({ isVisible }) => isVisible)) return
    // A truthiness bug affects both 0 and "", so rule it out if the other one was always stored.
    const isOtherFalsy = ({ value }: { value: unknown }) => isFalsy({ value }) && value !== first.value
    const others = writes.filter(isOtherFalsy)
    if (others.length > 0 && others.every(({ isVisible }) => isVisible)) return
    for (const { operation, value } of lost)
      yield cite(
        [operation],
        `At ${formatTime(operation.invokedAt)}, ${operation.client} sent ${formatType(operation.request.type)} with ${JSON.stringify(value)} to ${operation.node}, which acknowledged it but didn't store it. Only falsy elements were lost.`,
      )
  },
}
