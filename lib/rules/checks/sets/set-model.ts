import type { EventOf } from '../../../simulator/trace/event.ts'
import type { RemovableSetSpec } from '../../../simulator/trace/replica-spec.ts'
import type { Run } from '../run.ts'
import type { StateReason } from '../state-comparison.ts'
import { getHappensBefore } from '../values/causal-paths.ts'
import { type ElementHistory, findElementHistories, hadElement, type SetUpdate } from './element-histories.ts'

// The reference model for replicated sets. Programs design their own messages, so it can't tell exactly which updates
// a node has observed. Happens-before gives an upper bound, and the node's own requests and visible state give a lower
// bound. The model expects a state only if both bounds agree on it.

/** A G-Set is a 2P-Set whose workload has no removes. */
export type SetSpec = Omit<RemovableSetSpec, 'kind'>

export type Presence = 'present' | 'absent'

/** `add` is the one whose tag decides the outcome in an OR-Set. */
type Expectation = { expected: Presence; reason: StateReason; add?: SetUpdate | undefined }

/** A moment at which a node's state contradicts the model. */
export type SetDeviation = Expectation & {
  node: string
  /** The wrong state change, or the ack of an update that didn't take effect. */
  event: EventOf<'learn' | 'forget' | 'deliver'>
  /** Set if `event` is this update's ack. */
  update?: SetUpdate | undefined
}

export type ElementVerdict = ElementHistory & {
  /** In trace order. */
  deviations: SetDeviation[]
  /** The state that all nodes must converge to. Undefined if it depends on the timing of gossip. */
  outcome: Presence | undefined
}

export function judgeElements(run: Run, spec: SetSpec): ElementVerdict[] {
  return findElementHistories(run, spec.workload).map((history) => judgeElement(run, spec, history))
}

/** `history` may be a prefix of the element's history in `run`. */
export function judgeElement(run: Run, spec: SetSpec, history: ElementHistory): ElementVerdict {
  return new ElementModel(run, spec, history).judge()
}

/** Why an element stays when no remove is involved. */
export const getReasonToKeep = ({ workload }: SetSpec) => (workload.removeType ? 'not-removed' : 'grow-only')

/** The lower bound on what one node knows about an element's adds. Its own removes move them to `canceled`. */
type Knowledge = { observed: Set<SetUpdate>; canceled: Set<SetUpdate> }

class ElementModel {
  readonly #run: Run
  readonly #spec: SetSpec
  readonly #history: ElementHistory
  readonly #adds: SetUpdate[]
  readonly #removes: SetUpdate[]
  readonly #knowledge = new Map<string, Knowledge>()

  constructor(run: Run, spec: SetSpec, history: ElementHistory) {
    this.#run = run
    this.#spec = spec
    this.#history = history
    this.#adds = history.updates.filter(({ kind }) => kind === 'add')
    this.#removes = history.updates.filter(({ kind }) => kind === 'remove')
  }

  judge(): ElementVerdict {
    const { updates, changes } = this.#history
    const moments: Omit<SetDeviation, keyof Expectation>[] = [
      ...changes.map((event) => ({ node: event.node, event, update: undefined })),
      ...updates.flatMap((update) => (update.ack ? [{ node: update.node, event: update.ack, update }] : [])),
    ].sort((a, b) => a.event.id - b.event.id)
    const deviations: SetDeviation[] = []
    for (const moment of moments) {
      const { node, event, update } = moment
      if (update !== undefined) this.#applyUpdate(update)
      const expectation = this.#getExpectation(node, event.id)
      const actual = hadElement(this.#history, node, event) ? 'present' : 'absent'
      if (expectation && expectation.expected !== actual) deviations.push({ ...moment, ...expectation })
      else if (update === undefined) this.#applyChange(node, event.id, actual)
    }
    return { ...this.#history, deviations, outcome: this.#getOutcome() }
  }

  #applyUpdate(update: SetUpdate): void {
    const { observed, canceled } = this.#getKnowledge(update.node)
    if (update.kind === 'add') observed.add(update)
    else {
      for (const add of this.#adds) {
        if (canceled.has(add) || !this.#mustCancel(update, add)) continue
        canceled.add(add)
        observed.delete(add)
      }
    }
  }

  /** Infers what a node has observed from a change in its reads. */
  #applyChange(node: string, eventId: number, state: Presence): void {
    const { observed, canceled } = this.#getKnowledge(node)
    const areAddsInterchangeable = this.#spec.removeCancels === 'all'
    if (state === 'present') {
      const candidates = this.#findPossibleAdds(node, eventId)
      if (areAddsInterchangeable || candidates.length === 1) for (const add of candidates) observed.add(add)
    } else if (areAddsInterchangeable) for (const add of this.#adds) canceled.add(add)
  }

  #getExpectation(node: string, eventId: number): Expectation | undefined {
    const { observed, canceled } = this.#getKnowledge(node)
    if (this.#findPossibleAdds(node, eventId).length === 0) {
      if (canceled.size === 0) return { expected: 'absent', reason: 'not-added' }
      if (this.#spec.removeCancels === 'all') return { expected: 'absent', reason: 'tombstone' }
      // Reads don't show which of several adds survived.
      return {
        expected: 'absent',
        reason: 'tag-removed',
        add: canceled.size === 1 ? [...canceled][0] : undefined,
      }
    }
    const removes = this.#removes.filter((remove) => this.#canReach(remove, node, eventId))
    const add = [...observed].findLast((add) => this.#survives(add, removes))
    if (add === undefined) return undefined
    if (removes.length === 0) return { expected: 'present', reason: getReasonToKeep(this.#spec) }
    const isAfterRemoves = removes.every((remove) => this.#canReach(remove, add.node, add.arrival.id))
    return { expected: 'present', reason: isAfterRemoves ? 'new-tag' : 'add-wins', add }
  }

  #getOutcome(): Presence | undefined {
    if (this.#adds.some((add) => add.ack !== undefined && this.#survives(add, this.#removes)))
      return 'present'
    const replicas = [...this.#knowledge.values()]
    return this.#adds.every((add) => replicas.some(({ canceled }) => canceled.has(add)))
      ? 'absent'
      : undefined
  }

  /** The adds that could be the reason for the element's presence on a node. */
  #findPossibleAdds(node: string, eventId: number): SetUpdate[] {
    const { canceled } = this.#getKnowledge(node)
    return this.#adds.filter((add) => !canceled.has(add) && this.#canReach(add, node, eventId))
  }

  #survives(add: SetUpdate, removes: SetUpdate[]): boolean {
    if (this.#spec.removeCancels === 'all') return removes.length === 0
    return !removes.some(({ node, ack }) => this.#canReach(add, node, ack?.id ?? Number.POSITIVE_INFINITY))
  }

  #mustCancel(remove: SetUpdate, add: SetUpdate): boolean {
    if (this.#spec.removeCancels === 'all') return true
    // The node may have handled the remove at any time before its ack, so later knowledge doesn't count.
    if (add.ack === undefined || add.ack.id > remove.arrival.id) return false
    if (!this.#canReach(add, remove.node, remove.arrival.id)) return false
    if (this.#getKnowledge(remove.node).observed.has(add)) return true
    return this.#hadTimeToConverge(add.ack.at, remove.arrival.at)
  }

  #hadTimeToConverge(since: number, until: number): boolean {
    const { convergeWithinMs } = this.#spec
    if (until - since < convergeWithinMs) return false
    const partitions = this.#run.partitions
    return [since, ...partitions.map(({ to }) => Math.max(to, since))].some((start) => {
      const end = start + convergeWithinMs
      return end <= until && partitions.every(({ from, to }) => to <= start || end <= from)
    })
  }

  #canReach({ arrival }: SetUpdate, node: string, eventId: number): boolean {
    return getHappensBefore(this.#run)(arrival, node, eventId)
  }

  #getKnowledge(node: string): Knowledge {
    return this.#knowledge.getOrInsertComputed(node, () => ({ observed: new Set(), canceled: new Set() }))
  }
}
