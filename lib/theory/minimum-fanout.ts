import {
  computeDelivery,
  type DeliveryStats,
  type InfectionModel,
  type RoundLimit,
  type SolverMethod,
} from './delivery.ts'
import { countLiveNodes, type GossipParams } from './gossip-params.ts'
import { findSmallest, findSmallestNear } from './search.ts'

/** Who is to be reached, by what means, and how surely: P(everybody) ≥ `target`. */
export type ReachGoal = Omit<GossipParams, 'fanout'> & {
  model: InfectionModel
  rounds: RoundLimit
  target: number
}

/** The smallest fanout that does it, null when even nodes − 1 does not; and the delivery for any, by the same method. */
export type MinFanoutResult = {
  minFanout: number | null
  method: 'exact' | 'hybrid'
  deliveryAt(fanout: number): DeliveryStats
}

/** P(all) grows with the fanout: so a guess by halving, and from there, step by step, the least that really does. */
export function findMinFanout(question: ReachGoal): MinFanoutResult {
  const most = question.nodes - 1
  const least = Math.min(1, most)
  const does = ({ reach }: DeliveryStats) => meetsTarget(reach, question.target)
  const sketched = remembered(question, 'sketch')
  const guess = findSmallest((fanout) => does(sketched(fanout)), least, most) ?? most
  const known = remembered(question, 'exact')
  const exact =
    question.target === 1 ? certain(question) : findSmallestNear(guess, attempt(known, does), least, most)
  const shown = exact ?? most
  if (exact !== undefined && known(shown) !== undefined && known(Math.max(least, shown - 1)) !== undefined) {
    const rough = remembered(question, 'hybrid')
    return { minFanout: exact, method: 'exact', deliveryAt: (fanout) => known(fanout) ?? rough(fanout) }
  }
  const at = remembered(question, 'hybrid')
  const rough =
    question.target === 1 ? certain(question) : findSmallestNear(guess, attempt(at, does), least, most)
  return { minFanout: rough ?? null, method: 'hybrid', deliveryAt: at }
}

/** A target met exactly is met, although the last digit of a chance may have been rounded down. */
export function meetsTarget({ pMiss }: { pMiss: number }, target: number): boolean {
  return target === 1 ? pMiss === 0 : pMiss <= (1 - target) * (1 + 1e-12)
}

/** Who must leave nothing to chance sends to all: any other node can be passed over by everybody, however unlikely. */
function certain(question: ReachGoal): number | null {
  const { nodes, loss, rounds } = question
  const most = nodes - 1
  if (countLiveNodes({ ...question, fanout: 0 }) === 1) return Math.min(1, most)
  return loss === 0 && rounds !== 0 ? most : null
}

function attempt(
  at: (fanout: number) => DeliveryStats | undefined,
  does: (delivery: DeliveryStats) => boolean,
) {
  return (fanout: number) => {
    const delivery = at(fanout)
    return delivery && does(delivery)
  }
}

function remembered(question: ReachGoal, method: 'hybrid' | 'sketch'): (fanout: number) => DeliveryStats
function remembered(question: ReachGoal, method: SolverMethod): (fanout: number) => DeliveryStats | undefined
function remembered(
  question: ReachGoal,
  method: SolverMethod,
): (fanout: number) => DeliveryStats | undefined {
  const { model, rounds } = question
  const known = new Map<number, DeliveryStats | undefined>()
  return (fanout) => {
    if (!known.has(fanout)) known.set(fanout, computeDelivery({ ...question, fanout }, model, rounds, method))
    return known.get(fanout)
  }
}
