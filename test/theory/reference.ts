import type { InfectionModel, RoundLimit } from '../../lib/theory/delivery.ts'
import reference from './reference.json'

/** Results from an independent implementation that uses different arithmetic. */
export const cases = (reference.cases as CaseRow[]).map(
  ([nodes, fanout, rounds, loss, crashed, model, pAll, pMiss, informedFraction]) => ({
    params: { nodes, fanout, loss, crashed },
    model,
    rounds,
    pAll,
    pMiss,
    informedFraction,
  }),
)

type CaseRow = [number, number, RoundLimit, number, number, InfectionModel, number, number, number]

const targets = [0.9, 0.99, 0.999, 0.9999]

/** Minimum fanouts from the same implementation, or null if the target is unreachable. */
export const minFanoutCases = (reference.minimalFanout as MinimumRow[]).map(
  ([nodes, rounds, loss, crashed, model, ...fanouts]) => ({
    params: { nodes, rounds, loss, crashed, model },
    fanouts: fanouts.map((minFanout, index) => ({ target: targets[index] ?? 1, minFanout })),
  }),
)

type Fanout = number | null
type MinimumRow = [number, RoundLimit, number, number, InfectionModel, Fanout, Fanout, Fanout, Fanout]
