import { judgeElement, type Presence, type SetDeviation } from '../../rules/checks/sets/set-model.ts'
import type { RemovableSetSpec } from '../../simulator/trace/replica-spec.ts'
import type { PresenceSpan } from '../../simulator/trace/replica-state.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import {
  findRemoval,
  isOrigin,
  listRunningNodes,
  type PropagatedValue,
  presenceAt,
} from '../propagation/propagation.ts'
import {
  compareElements,
  describeElement,
  type Element,
  expectAfterAdds,
  getRun,
  hasRemoves,
  type Outcome,
  summarizeElements,
} from './elements.ts'
import type { Mark, Moment, ReplicaItem, ReplicaModel } from './model.ts'
import { withoutJudgment } from './undecided.ts'

/** The 2P-Set and the OR-Set. `judgeElement` is their reference model, as it is for their checks. */
export function createRemovableSetModel(spec: RemovableSetSpec): ReplicaModel {
  return {
    noun: 'value',
    listItems: (moment) =>
      compareElements(moment, spec.workload, (element) =>
        compareElement(element, expectElement(moment.network, spec, element), moment),
      ),
    summarize: (items, _running, everywhere) => summarizeElements(items, `as expected ${everywhere}`),
  }
}

/** `deviations` are the moments at which a replica's state was impossible, however slowly gossip spreads. */
type Expectation = { outcome: Outcome; deviations: SetDeviation[] }

/** The model needs the happens-before relation of the whole run, which is too slow to compute for every frame. */
const expectations = new WeakMap<PropagatedValue, Map<string, Expectation>>()

function expectElement(network: NetworkView, spec: RemovableSetSpec, element: Element): Expectation {
  if (!hasRemoves(element)) return { outcome: expectAfterAdds(element), deviations: [] }
  const { value, updates, next } = element
  const changes = [...value.presence.values()]
    .flat()
    .flatMap(({ startEvent, endEvent }) =>
      endEvent?.kind === 'forget' ? [startEvent, endEvent] : [startEvent],
    )
    .filter(({ id }) => id < (next?.arrival.id ?? Infinity))
    .sort((a, b) => a.id - b.id)
  const cache = expectations.get(value) ?? new Map<string, Expectation>()
  const key = [updates.length, updates.filter(({ ack }) => ack).length, changes.length].join()
  const cached = cache.get(key)
  if (cached) return cached
  // A playground can delay gossip for any time, so time alone doesn't prove that a remove observed an add.
  const rules = network.isLive ? { ...spec, convergeWithinMs: Infinity } : spec
  const { outcome, deviations } = judgeElement(getRun(network), rules, {
    value: value.value,
    updates,
    changes,
  })
  const expectation: Expectation = { outcome: outcome ?? 'either', deviations }
  expectations.set(value, cache.set(key, expectation))
  return expectation
}

function compareElement(element: Element, { outcome, deviations }: Expectation, moment: Moment): ReplicaItem {
  const { network, at } = moment
  const { value, deadline } = element
  const { propagation } = network
  const findDeviation = (node: string, expected: Presence, sinceId = 0) =>
    deviations.find(
      ({ event, ...other }) =>
        other.node === node && other.expected === expected && event.id >= sinceId && event.at <= at,
    )

  function markPresent(node: string, { from, startEvent }: PresenceSpan): Mark | undefined {
    if (outcome === 'unwritten') return 'wrong'
    if (outcome === 'present') return from > deadline && !hasRemoves(element) ? 'late' : undefined
    const deviation = findDeviation(node, 'absent', startEvent.id)
    if (deviation) return deviation.update || deviation.reason === 'not-added' ? 'wrong' : 'resurrected'
    if (outcome !== 'absent' || at < deadline) return undefined
    return findRemoval(value, node, at)?.kind === 'forget' ? 'resurrected' : 'wrong'
  }

  function markAbsent(node: string): Mark | undefined {
    if (outcome !== 'present') return undefined
    const removal = findRemoval(value, node, at)
    if (findDeviation(node, 'present', removal?.id) || (removal?.kind === 'forget' && !hasRemoves(element)))
      return 'lost'
    if (at < deadline) return undefined
    if (removal) return 'lost'
    const arrival = value.presence.get(node)?.find(({ from }) => from > at)
    return arrival && markPresent(node, arrival) === 'late' ? 'late' : 'missing'
  }

  function isExpected(isPresent: boolean): boolean {
    if (outcome === 'unwritten') return !isPresent
    if (outcome !== 'either') return outcome === (isPresent ? 'present' : 'absent')
    // Either state is correct, provided that the nodes agree on it.
    return listRunningNodes(propagation, at).every(
      (node) => Boolean(presenceAt(value, node, at)) === isPresent,
    )
  }

  const item: ReplicaItem = {
    ...describeElement(element, outcome, at),
    read(node) {
      const interval = presenceAt(value, node, at)
      if (interval === undefined)
        return { state: 'absent', isExpected: isExpected(false), mark: markAbsent(node) }
      const upToDateState = isOrigin(interval) ? 'origin' : 'present'
      const state = outcome === 'absent' ? 'stale' : upToDateState
      return { state, isExpected: isExpected(true), mark: markPresent(node, interval) }
    },
  }
  // The timing of gossip decides the outcome, so no node is behind while they differ.
  const isUndecided = network.isLive && outcome === 'either' && !isExpected(true) && !isExpected(false)
  return isUndecided ? withoutJudgment(item, moment, at >= deadline) : item
}
