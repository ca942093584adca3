import {
  type ElementVerdict,
  hadElement,
  judgeElements,
  memoizePerRun,
  type Run,
  type SetUpdate,
  type Violation,
} from '#checks'
import { isClient, type TraceEvent } from '#trace'
import { setSpec } from '../bounds.ts'

export const getElements = memoizePerRun((run: Run) => judgeElements(run, setSpec))

/** The failing element's first deviation from the model. A detector may explain only this moment. */
export function findDeviation(run: Run, finding: Violation | undefined) {
  const element = getElements(run).find(({ value }) => value === finding?.value)
  const deviation = element?.deviations[0]
  return element && deviation && { element, ...deviation, sender: findGossipSender(run, deviation.event) }
}

/** The peer whose message caused a state change. */
function findGossipSender({ trace }: Run, { kind, cause }: TraceEvent): string | undefined {
  const trigger = trace.events[cause ?? -1]
  return kind !== 'deliver' && trigger?.kind === 'deliver' && !isClient(trigger.src) ? trigger.src : undefined
}

export function hasGossipCaused(run: Run, kind: 'learn' | 'forget'): boolean {
  return run.trace.events.some((event) => event.kind === kind && findGossipSender(run, event) !== undefined)
}

/** Adds on a node that had lost the element. `isRepeat` means that the same node had added it before. */
export function findReAdds(element: ElementVerdict) {
  return element.updates.flatMap((add) => {
    const { kind, node, arrival, ack } = add
    const loss = element.changes.findLast((change) => change.node === node && change.id < arrival.id)
    if (kind !== 'add' || ack === undefined || loss?.kind !== 'forget') return []
    const isRepeat = findEarlierAdds(element, add).some((earlier) => earlier.node === node)
    return [{ add, loss, isRepeat, isVisible: hadElement(element, node, ack) }]
  })
}

export function findEarlierAdds({ updates }: ElementVerdict, update: SetUpdate): SetUpdate[] {
  return updates.filter(({ kind, arrival }) => kind === 'add' && arrival.id < update.arrival.id)
}

/** The re-add that had no effect, if that is the failing element's first deviation. */
export function findFailedReAdd(run: Run, finding: Violation | undefined) {
  const deviation = findDeviation(run, finding)
  return deviation && findReAdds(deviation.element).find(({ add }) => add === deviation.update)
}
