import * as fc from 'fast-check'
import type { Run } from '../../lib/rules/checks/run.ts'
import type { MergeLawsSpec } from '../../lib/rules/checks/values/merge-laws.ts'
import { definePlans } from '../../lib/rules/scenarios/define-plans.ts'
import { isolatedSetup } from '../../lib/rules/scenarios/isolated.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
import type { PlanDraft } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { simulateProgram } from './run.ts'

// State-based replicas with correct and buggy merge functions, for testing the merge-law checks.

export type MergeFunction = (local: Value[], remote: Value[]) => Value[]

/** `view` maps the replica's state to the elements that a read returns. */
function createReplica(
  merge: MergeFunction,
  view: (state: Value[]) => Value[] = (state) => state,
): ProgramMain {
  return (node: Node) => {
    let state: Value[] = []
    node.on('merge', ({ elements }) => {
      state = merge(state, elements)
      return { type: 'merge_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', elements: [...new Set(view(state))] }))
  }
}

export const mergeLaws: MergeLawsSpec = {
  splitUpdate: ({ type, elements }) =>
    type === 'merge' ? (elements as Value[]).map((value) => JSON.stringify(value)) : undefined,
  formatUpdate: ({ elements }) => `merge ${JSON.stringify(elements)}`,
}

const plan = definePlans({
  contract: { merge: { elements: 'values' }, read: {} },
  observe: { request: { type: 'read' }, reply: 'read_ok', field: 'elements' },
})

/** `histories[i]` lists the states that replica `i` merges, in order. */
export function buildMergePlan(histories: Value[][][]): PlanDraft {
  const requests = histories.map((history) =>
    history.map((elements) => ({ body: { type: 'merge', elements } })),
  )
  return plan(isolatedSetup(requests))
}

export function runIsolated(main: ProgramMain, histories: Value[][][]): Run {
  return simulateProgram(main, buildMergePlan(histories))
}

/** Up to four states of up to three values each. */
export const arbitraryStates: fc.Arbitrary<Value[][]> = fc.array(
  fc.uniqueArray(fc.oneof(fc.integer({ min: 0, max: 5 }), fc.constantFrom('', '1', '+a', '-a', '+b', '-b')), {
    maxLength: 3,
  }),
  { minLength: 2, maxLength: 4 },
)

const union: MergeFunction = (local, remote) => [...new Set([...local, ...remote])]

const isTombstone = (value: Value) => String(value).startsWith('-')

/** "-a" is the tombstone for "+a". Hides tombstones and the elements that they remove. */
const withoutRemoved = (state: Value[]) =>
  state.filter((value) => !isTombstone(value) && !state.includes(`-${String(value).slice(1)}`))

/** Buggy: discards a tombstone as soon as it has removed its element. */
const mergeAndDropTombstones: MergeFunction = (local, remote) => {
  const all = union(local, remote)
  return withoutRemoved(all).concat(
    all.filter((value) => isTombstone(value) && !all.includes(`+${String(value).slice(1)}`)),
  )
}

/** A max register, ordered by JSON encoding. */
const keepMax: MergeFunction = (local, remote) => {
  const [max] = [...local, ...remote].sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? 1 : -1))
  return max === undefined ? [] : [max]
}

export const correctReplicas: { [name: string]: ProgramMain } = {
  'a union': createReplica(union),
  'a union of reversed lists': createReplica((local, remote) => union([...remote].reverse(), local)),
  'a union with tombstones': createReplica(union, withoutRemoved),
  'a max register': createReplica(keepMax),
  'an always-empty set': createReplica(() => []),
}

export const buggyReplicas: { [name: string]: ProgramMain } = {
  'discarded tombstones': createReplica(mergeAndDropTombstones, withoutRemoved),
  'last merge wins': createReplica((_, remote) => remote),
  'first merge wins': createReplica((local, remote) => (local.length > 0 ? local : remote)),
  'a set capped at three elements': createReplica((local, remote) => union(local, remote).slice(0, 3)),
  'a symmetric difference': createReplica((local, remote) => [
    ...local.filter((value) => !remote.includes(value)),
    ...remote.filter((value) => !local.includes(value)),
  ]),
  'a count': createReplica(
    (local, remote) => [...local, ...remote],
    (state) => [state.length],
  ),
  'larger state wins': createReplica((local, remote) => (remote.length > local.length ? remote : local)),
}
