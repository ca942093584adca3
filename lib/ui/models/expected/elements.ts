import { memoizePerRun } from '../../../grading/checks/memoize-per-run.ts'
import { Run } from '../../../grading/checks/run.ts'
import { findSetUpdates, type SetUpdate } from '../../../grading/checks/sets/element-histories.ts'
import { judgeElement, type Presence, type SetDeviation } from '../../../grading/checks/sets/set-model.ts'
import { broadcastWorkload, type SetWorkload } from '../../../grading/checks/values/set-workload.ts'
import type { Contract } from '../../../simulator/protocol/contract.ts'
import { hasHappened, type NetworkView } from '../cluster/network-view.ts'
import type { PropagatedValue } from '../cluster/propagation.ts'

/** What the reference model says about one broadcast value or set element. */
export type ExpectedElement = {
  /**
   * The state that every replica must converge to. It's `unwritten` before any client's add, `rejected` if every add got
   * an error, and `either` if it depends on the timing of gossip or on a request that wasn't acknowledged.
   */
  outcome: Presence | 'unwritten' | 'rejected' | 'either'
  /** The moments at which a replica's state was impossible, however slowly gossip spreads. */
  deviations: SetDeviation[]
  /** The clients' adds and removes so far. */
  updates: SetUpdate[]
}

/** The expected state of an element, given the requests that had arrived by time `at`. */
export function expectElement(network: NetworkView, element: PropagatedValue, at: number): ExpectedElement {
  const { updatesByElement } = getSetRun(network)
  const all = updatesByElement.get(element.value) ?? []
  const updates = all.filter(({ arrival }) => hasHappened(network, arrival, at))
  if (updates.some(({ kind }) => kind === 'remove')) return judgeRemoves(network, element, updates)
  return { outcome: getOutcomeOfAdds(element, updates), deviations: [], updates }
}

const isRejected = ({ operation }: SetUpdate) => operation.reply?.body.type === 'error'

function getOutcomeOfAdds({ presence }: PropagatedValue, adds: SetUpdate[]): ExpectedElement['outcome'] {
  if (adds.length === 0) return 'unwritten'
  if (adds.some(({ ack }) => ack)) return 'present'
  return presence.size === 0 && adds.every(isRejected) ? 'rejected' : 'either'
}

/** The model needs the happens-before relation of the whole run, which is too slow to compute for every frame. */
const verdicts = new WeakMap<PropagatedValue, Map<string, ExpectedElement>>()

function judgeRemoves(network: NetworkView, element: PropagatedValue, updates: SetUpdate[]): ExpectedElement {
  const { events, plan } = network.trace
  const { removeCancels, convergeWithinMs = Infinity } = plan.expects ?? {}
  if (removeCancels === undefined) return { outcome: 'either', deviations: [], updates }
  const { run, workload, updatesByElement } = getSetRun(network)
  const nextId = updatesByElement.get(element.value)?.[updates.length]?.arrival.id ?? Infinity
  const changes = [...element.presence.values()]
    .flat()
    .flatMap(({ startId, endId = -1 }) => [events[startId], events[endId]])
    .filter((event) => event?.kind === 'learn' || event?.kind === 'forget')
    .filter(({ id }) => id < nextId)
    .sort((a, b) => a.id - b.id)
  const cache = verdicts.get(element) ?? new Map<string, ExpectedElement>()
  const key = [updates.length, updates.filter(({ ack }) => ack).length, changes.length].join()
  const cached = cache.get(key)
  if (cached) return cached
  const spec = { workload, removeCancels, convergeWithinMs }
  const { outcome, deviations } = judgeElement(run, spec, { value: element.value, updates, changes })
  const expected: ExpectedElement = { outcome: outcome ?? 'either', deviations, updates }
  verdicts.set(element, cache.set(key, expected))
  return expected
}

const getSetRun = memoizePerRun(({ trace, index }: NetworkView) => {
  const run = new Run(trace, index)
  const workload = getWorkload(trace.plan.contract)
  return { run, workload, updatesByElement: findSetUpdates(run, workload) }
})

function getWorkload(contract: Contract): SetWorkload {
  if (!('add' in contract)) return broadcastWorkload
  const valuesField = 'add_set' in (contract.merge ?? {}) ? 'add_set' : 'elements'
  return {
    writeType: 'add',
    removeType: 'remove',
    valueField: 'element',
    readType: 'read',
    valuesField: 'elements',
    merge: { writeType: 'merge', valuesField, tombstonesField: 'remove_set' },
  }
}
